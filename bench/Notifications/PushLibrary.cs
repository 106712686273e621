using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using Actors.Notifications;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using LibraryMessage = Lib.Net.Http.WebPush.PushMessage;
using LibrarySubscription = Lib.Net.Http.WebPush.PushSubscription;

namespace Actors.Bench.Notifications;

/// <summary>
/// Sends pushes with only the Web Push library: one cached VAPID token, the encryption and the request. It stores
/// nothing, so its CPU time is the least that Actors could use.
/// </summary>
internal static class PushLibrary
{
    public const string ScenarioName = "push-library";

    private const int ConcurrentRequests = 256;

    /// <summary>The size to which Actors pads the benchmark's message.</summary>
    private const int PayloadBytes = 512;

    /// <summary>Uses a process of its own, so that the CPU time includes a cold start but not the push service.</summary>
    public static async Task MeasureInNewProcessAsync(PushSink sink, int pushes)
    {
        string[] arguments =
        [
            typeof(PushLibrary).Assembly.Location,
            ScenarioName,
            pushes.ToString(CultureInfo.InvariantCulture),
            sink.GetEndpoint("library").AbsoluteUri,
        ];

        // The same budget as in Actors.Api.csproj, so that both collect garbage equally often.
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            Environment = { ["DOTNET_GCgen0MaxBudget"] = "4000000" },
        };
        using var process = Process.Start(start)!;
        await process.WaitForExitAsync();
    }

    public static async Task RunAsync(string[] arguments)
    {
        var pushes = int.Parse(arguments[0], CultureInfo.InvariantCulture);
        var keys = PushAudience.CreateSubscriptionKeys();
        var subscription = new LibrarySubscription { Endpoint = arguments[1] };
        subscription.SetKey(PushEncryptionKeyName.P256DH, keys.P256dh);
        subscription.SetKey(PushEncryptionKeyName.Auth, keys.Auth);
        using var authentication = CreateAuthentication();
        using var http = new HttpClient(new Http2Handler());
        var client = new PushServiceClient(http) { DefaultAuthentication = authentication };
        var payload = new byte[PayloadBytes];
        Console.WriteLine("the library alone");
        foreach (var what in (string[])["first message after a start", "second message"])
        {
            var before = ProcessUsage.Read(Environment.ProcessId);
            await Parallel.ForAsync(
                0,
                pushes,
                new ParallelOptions { MaxDegreeOfParallelism = ConcurrentRequests },
                async (_, cancellationToken) =>
                    await client.RequestPushMessageDeliveryAsync(
                        subscription,
                        new LibraryMessage(new ByteArrayContent(payload)),
                        cancellationToken
                    )
            );
            var used = ProcessUsage.Read(Environment.ProcessId).Since(before);
            Console.WriteLine($"  {what}: {used.CpuTime.TotalMilliseconds / pushes:0.00} ms of CPU per push");
        }
    }

    private static VapidAuthentication CreateAuthentication()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var parameters = key.ExportParameters(includePrivateParameters: true);
        return new(Base64Url.EncodeToString(EcPoints.Encode(parameters.Q)), Base64Url.EncodeToString(parameters.D))
        {
            Subject = "mailto:it@example.org",
            TokenCache = new SingleTokenCache(),
        };
    }

    private sealed class SingleTokenCache : IVapidTokenCache
    {
        private string? _token;

        public string? Get(string audience) => _token;

        public void Put(string audience, DateTimeOffset expiration, string token) => _token = token;
    }

    /// <summary>Sends the requests as <see cref="PushSender"/> does: buffered, and over HTTP/2.</summary>
    private sealed class Http2Handler()
        : DelegatingHandler(new SocketsHttpHandler { EnableMultipleHttp2Connections = true })
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            request.Version = HttpVersion.Version20;
            request.VersionPolicy = HttpVersionPolicy.RequestVersionExact;
            await request.Content!.LoadIntoBufferAsync(cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
