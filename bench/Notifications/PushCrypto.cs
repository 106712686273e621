using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using Actors.Notifications;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using PushMessage = Lib.Net.Http.WebPush.PushMessage;
using PushSubscription = Lib.Net.Http.WebPush.PushSubscription;

namespace Actors.Bench.Notifications;

/// <summary>
/// Measures how many 200-byte messages one thread encrypts and signs per second, compared with npm's web-push.
/// </summary>
internal static class PushCrypto
{
    private const int Rounds = 5;
    private const string PushServiceOrigin = "https://push.example.org";
    private const string VapidSubject = "mailto:bench@example.org";
    private static readonly TimeSpan s_roundDuration = TimeSpan.FromSeconds(2);
    private static readonly string s_messageText = new('x', 200);

    public static async Task RunAsync()
    {
        var pair = VapidKeyPair.Create();
        using var authentication = new VapidAuthentication(pair.PublicKey, pair.PrivateKey) { Subject = VapidSubject };
        using var cached = new VapidAuthentication(pair.PublicKey, pair.PrivateKey)
        {
            Subject = VapidSubject,
            TokenCache = new VapidTokenCache(TimeProvider.System),
        };
        using var device = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        var point = Base64Url.EncodeToString(
            EcPoints.Encode(device.ExportParameters(includePrivateParameters: false).Q)
        );
        var auth = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
        await using var peer = await NodeWebPushBaseline.StartAsync(
            new
            {
                subscription = new { endpoint = $"{PushServiceOrigin}/push/1", keys = new { p256dh = point, auth } },
                text = s_messageText,
                vapidDetails = new
                {
                    subject = VapidSubject,
                    publicKey = pair.PublicKey,
                    privateKey = pair.PrivateKey,
                },
            }
        );
        using var http = new HttpClient(new DiscardingHandler());
        var client = new PushServiceClient(http);
        var subscription = new PushSubscription { Endpoint = $"{PushServiceOrigin}/push/1" };
        subscription.SetKey(PushEncryptionKeyName.P256DH, point);
        subscription.SetKey(PushEncryptionKeyName.Auth, auth);

        var (webPushRates, signed, cachedTokenRates) = (new List<double>(), new List<double>(), new List<double>());
        // The first round is a warm-up.
        for (var round = 0; round <= Rounds; round++)
        {
            webPushRates.Add(await peer.MeasureAsync(s_roundDuration));
            signed.Add(await MeasureAsync(() => SendAsync(authentication)));
            cachedTokenRates.Add(await MeasureAsync(() => SendAsync(cached)));
        }

        Console.WriteLine(
            $"messages of {s_messageText.Length} bytes a second on one thread, medians of {Rounds} rounds of "
                + $"{s_roundDuration.TotalSeconds:0} s"
        );
        var baseline = PrintRate(
            "baseline: web-push generateRequestDetails (signs each)",
            webPushRates,
            baseline: null
        );
        PrintRate("encrypted, with a token signed for each", signed, baseline);
        PrintRate("encrypted, with a cached token per push service", cachedTokenRates, baseline);

        async ValueTask SendAsync(VapidAuthentication by) =>
            await client.RequestPushMessageDeliveryAsync(
                subscription,
                new PushMessage(s_messageText),
                by,
                VapidAuthenticationScheme.Vapid,
                CancellationToken.None
            );
    }

    private static async Task<double> MeasureAsync(Func<ValueTask> send)
    {
        var began = Stopwatch.GetTimestamp();
        var count = 0;
        while (Stopwatch.GetElapsedTime(began) < s_roundDuration)
        {
            await send();
            count++;
        }

        return count / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static double PrintRate(string what, List<double> rates, double? baseline)
    {
        var sorted = rates.Skip(1).Order().ToList();
        var median = sorted[sorted.Count / 2];
        var ratio = baseline is { } known ? $"  {median / known, 5:0.0} times" : "";
        Console.WriteLine($"{what, -56} {median, 9:0}  ({sorted[0]:0} to {sorted[^1]:0}){ratio}");
        return median;
    }

    /// <summary>Reads the request body, which forces its encryption, and discards it.</summary>
    private sealed class DiscardingHandler : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            await request.Content!.CopyToAsync(Stream.Null, cancellationToken);
            return new HttpResponseMessage(HttpStatusCode.Created);
        }
    }
}
