namespace Actors.ApiKit;

/// <summary>
/// The base of the notification fixtures. It provides a fake push service, and helpers that call the API as a portal or
/// as one of its users.
/// </summary>
public abstract class PushFixture : IAsyncLifetime
{
    private static int s_lastUserNumber;

    public PushServiceDouble PushService { get; private set; } = null!;

    /// <summary>A client with the admin token, which acts as the portal's back end.</summary>
    public HttpClient PortalClient { get; private set; } = null!;

    public Uri BaseAddress { get; private set; } = null!;

    protected static string[] CommandLineSettings => ["--Push:AllowPrivateEndpoints=true"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        BaseAddress = await StartApiAsync();
        PortalClient = CreateClient(ApiFactory.AdminToken);
        PushService = await PushServiceDouble.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        PortalClient.Dispose();
        await StopApiAsync();
        await PushService.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    public static string NewUserId() => $"ada-{Interlocked.Increment(ref s_lastUserNumber)}";

    /// <summary>Creates an HTTP client that is authenticated with a user token for the given user.</summary>
    public async Task<HttpClient> CreateUserClientAsync(string user)
    {
        using var response = await PortalClient.PostAsync(
            $"/api/users/{Uri.EscapeDataString(user)}/tokens".ToUri(),
            content: null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return CreateClient((string)(await response.ReadJsonAsync())["token"]!);
    }

    public HttpClient CreateClient(string token)
    {
        var client = new HttpClient(new ContractHandler()) { BaseAddress = BaseAddress };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return client;
    }

    /// <summary>
    /// Subscribes a new simulated browser to push notifications, as the user that the client acts for.
    /// </summary>
    public async Task<SubscribedDevice> SubscribeDeviceAsync(HttpClient page, PushServiceDouble? service = null)
    {
        var device = (service ?? PushService).Subscribe();
        using var response = await page.PostAsJsonAsync("/push/subscriptions".ToUri(), device.ToJson(), Cancellation);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        var body = await response.ReadJsonAsync();
        return new SubscribedDevice((string)body["device"]!["id"]!, (string)body["token"]!, device);
    }

    /// <summary>Sends a notification and returns its ID.</summary>
    public async Task<string> SendNotificationAsync(object message)
    {
        using var response = await PortalClient.PostAsJsonAsync("/api/notifications".ToUri(), message, Cancellation);
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        return (string)(await response.ReadJsonAsync())["id"]!;
    }

    public Task<string> SendNotificationAsync(string user) =>
        SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = "Ready",
            }
        );

    public async Task<JsonNode> GetJsonAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(path.ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    /// <summary>Polls the status of a notification, and returns the first status that meets the condition.</summary>
    public Task<JsonNode> WaitUntilAsync(string notification, Func<JsonNode, bool> condition) =>
        WaitUntilAsync(PortalClient, $"/api/notifications/{notification}", condition);

    public Task<JsonNode> WaitUntilAsync(HttpClient client, string path, Func<JsonNode, bool> condition) =>
        client.GetUntilAsync(path, condition);

    /// <summary>
    /// Waits until a notification has exactly one delivery, in the given state. Returns that delivery.
    /// </summary>
    public async Task<JsonNode> WaitForDeliveryAsync(string notification, string state)
    {
        var status = await WaitUntilAsync(notification, body =>
            body["deliveries"]!.AsArray() is [var delivery] && (string?)delivery!["state"] == state
        );
        return status["deliveries"]![0]!;
    }

    public async Task<PushedMessage> WaitForPushedMessageAsync(PushServiceDouble? service = null)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(Poll.Timeout);
        return await (service ?? PushService).WaitForNextMessageAsync(timeout.Token);
    }

    /// <summary>Starts the API with <see cref="CommandLineSettings"/> and returns its address.</summary>
    protected abstract Task<Uri> StartApiAsync();

    protected abstract ValueTask StopApiAsync();
}

/// <summary>A simulated browser that has subscribed to push notifications.</summary>
/// <param name="Id">The device ID that the API assigned.</param>
/// <param name="Token">The device token, with which the browser's service worker calls the API.</param>
/// <param name="Browser">The browser's subscription at the fake push service.</param>
public sealed record SubscribedDevice(string Id, string Token, PushDevice Browser);
