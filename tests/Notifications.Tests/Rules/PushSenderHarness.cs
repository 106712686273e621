using Actors.Http;
using Actors.Organisations;

namespace Actors.Notifications.Tests.Rules;

/// <summary>
/// Connects a real <see cref="PushSender"/> to a fake push service. The sender has a fake clock, but VAPID tokens and
/// TLS certificates are validated against the system clock.
/// </summary>
internal sealed class PushSenderHarness : IAsyncDisposable
{
    private readonly string _authorityFile = Path.GetTempFileName();

    private PushSenderHarness(
        PushServiceDouble service,
        FakeTimeProvider time,
        PushOptions settings,
        bool trustsCertificate,
        string? proxy
    )
    {
        Service = service;
        Time = time;
        var options = Options.Create(settings);
        Keys = new VapidKeyProvider(options, TestStorage.CreateStore<SecretStore>());
        if (service.Certificate is not null && trustsCertificate)
        {
            File.WriteAllText(_authorityFile, service.Certificate.ExportCertificatePem());
        }

        var outbound = new OutboundConnections(new() { Authority = _authorityFile, Proxy = proxy }, Network);
        var contact = new VapidContact(options, OrganisationProvider.Fixed(new()));
        Sender = new PushSender(Keys, contact, new PushEndpointRules(options), outbound, options, time);
    }

    public PushServiceDouble Service { get; }

    public FakeTimeProvider Time { get; }

    public FakePushNetwork Network { get; } = new();

    public VapidKeyProvider Keys { get; }

    public PushSender Sender { get; }

    public static async Task<PushSenderHarness> StartAsync(
        PushTransport transport = PushTransport.CleartextHttp1,
        bool allowPrivate = true,
        bool trustsCertificate = true,
        string? proxy = null
    )
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 1, 5, 8, 0, 0, TimeSpan.Zero));
        var settings = new PushOptions
        {
            AllowPrivateEndpoints = allowPrivate,
            Http2Cleartext = transport is PushTransport.CleartextHttp2,
            Subject = "mailto:push@example.com",
        };
        return new PushSenderHarness(
            await PushServiceDouble.StartAsync(transport),
            time,
            settings,
            trustsCertificate,
            proxy
        );
    }

    /// <summary>Subscribes a new device and creates a message for it.</summary>
    public PushMessage CreateMessageForNewDevice(string text = "hello")
    {
        var device = Service.Subscribe();
        return new(
            device.Endpoint,
            device.P256dh,
            device.Auth,
            Encoding.UTF8.GetBytes(text),
            TtlSeconds: 60,
            Urgency: null,
            Topic: null
        );
    }

    public Task<PushResponse> SendAsync(PushMessage message) =>
        Sender.SendAsync(message, TestContext.Current.CancellationToken);

    /// <summary>Sets the push service's response to all later requests.</summary>
    public void RespondWith(int status, string? retryAfter = null, string? location = null) =>
        Service.OnRequest = (_, response) =>
        {
            response.StatusCode = status;
            response.Headers.RetryAfter = retryAfter;
            response.Headers.Location = location;
            return Task.CompletedTask;
        };

    public async ValueTask DisposeAsync()
    {
        Sender.Dispose();
        File.Delete(_authorityFile);
        await Service.DisposeAsync();
    }
}
