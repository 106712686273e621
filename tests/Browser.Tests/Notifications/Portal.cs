namespace Actors.Browser.Tests.Notifications;

/// <summary>
/// Runs the API and a fake push service. Provides the API calls that a portal's back end and its users make.
/// </summary>
internal sealed class Portal : IAsyncDisposable
{
    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);

    private readonly HttpClient _http;

    private Portal(ApiServer api, PushServiceDouble service)
    {
        Api = api;
        PushService = service;
        _http = api.CreateClient();
    }

    public ApiServer Api { get; }

    public PushServiceDouble PushService { get; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<Portal> StartAsync(params string[] settings)
    {
        var service = await PushServiceDouble.StartAsync();
        var api = await ApiServer.StartAsync(
            services => services.GetSettings<PushOptions>().SweepInterval = TimeSpan.FromMilliseconds(500),
            ["--Push:AllowPrivateEndpoints=true", .. settings]
        );
        return new Portal(api, service);
    }

    /// <summary>Creates a token for a user.</summary>
    public async Task<string> CreateTokenAsync(string user)
    {
        using var response = await _http.PostAsync(
            new Uri($"/api/users/{user}/tokens", UriKind.Relative),
            content: null,
            Cancellation
        );
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("token").GetString()!;
    }

    /// <summary>Returns the URL of a user's notification page, with a new token.</summary>
    public async Task<string> GetPageUrlAsync(string user) =>
        new Uri(Api.BaseAddress, $"/notifications#token={await CreateTokenAsync(user)}").AbsoluteUri;

    /// <summary>Sends a notification and returns its ID.</summary>
    public async Task<string> SendNotificationAsync(object message)
    {
        using var response = await _http.PostAsJsonAsync(
            new Uri("/api/notifications", UriKind.Relative),
            message,
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("id").GetString()!;
    }

    /// <summary>Creates a device on the fake push service and registers it for a user.</summary>
    public async Task<PushDevice> SubscribeAsync(string user)
    {
        var device = PushService.Subscribe();
        await SubscribeAsync(user, device.ToJson());
        return device;
    }

    /// <summary>
    /// Registers a push subscription for a user. The request has no User-Agent header, so the API cannot tell which
    /// browser the subscription belongs to.
    /// </summary>
    public async Task SubscribeAsync(string user, object subscription)
    {
        using var response = await SendAsUserAsync(
            HttpMethod.Post,
            "/push/subscriptions",
            user,
            JsonContent.Create(subscription)
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Marks a user's notification as read (verb "ack") or dismissed (verb "forget").</summary>
    public async Task MarkNotificationAsync(string user, string notification, string verb)
    {
        using var response = await SendAsUserAsync(
            HttpMethod.Post,
            $"/push/notifications/{notification}/{verb}",
            user,
            content: null
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Sets a user's muted origins and quiet hours.</summary>
    public async Task SetPreferencesAsync(string user, object preferences)
    {
        using var response = await SendAsUserAsync(
            HttpMethod.Put,
            "/push/preferences",
            user,
            JsonContent.Create(preferences)
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Removes all of a user's devices, as if from another browser.</summary>
    public async Task RemoveDevicesAsync(string user)
    {
        using var response = await SendAsUserAsync(HttpMethod.Delete, "/push/subscriptions", user, content: null);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Sends a GET request as a user and returns the response body.</summary>
    public async Task<JsonNode> GetAsUserAsync(string user, string path)
    {
        using var response = await SendAsUserAsync(HttpMethod.Get, path, user, content: null);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
    }

    /// <summary>Repeats a GET request with a user's token until the response meets the condition.</summary>
    public Task PollUntilAsync(string user, string path, Predicate<JsonNode> condition) =>
        PollUntilAsync(() => GetAsUserAsync(user, path), condition);

    /// <summary>Repeats a GET request with the admin token until the response meets the condition.</summary>
    public Task PollUntilAsync(string path, Predicate<JsonNode> condition) =>
        PollUntilAsync(
            async () => (await _http.GetFromJsonAsync<JsonNode>(new Uri(path, UriKind.Relative), Cancellation))!,
            condition
        );

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Api.DisposeAsync();
        await PushService.DisposeAsync();
    }

    private static async Task PollUntilAsync(Func<Task<JsonNode>> fetch, Predicate<JsonNode> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_waitTimeout);
        while (await fetch() is var response && !condition(response))
        {
            Assert.False(timeout.IsCancellationRequested, response.ToJsonString());
            await Task.Delay(s_pollInterval, TimeProvider.System, Cancellation);
        }
    }

    private async Task<HttpResponseMessage> SendAsUserAsync(
        HttpMethod method,
        string path,
        string user,
        HttpContent? content
    )
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await CreateTokenAsync(user));
        return await _http.SendAsync(request, Cancellation);
    }
}
