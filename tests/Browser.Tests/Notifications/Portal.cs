using System.Net.Http.Headers;

namespace Actors.Browser.Tests.Notifications;

/// <summary>A server, a push service of our own, and what a portal's server does.</summary>
internal sealed class Portal : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly HttpClient _http;

    private Portal(ApiServer api, PushServiceDouble service) =>
        (Api, Service, _http) = (api, service, api.CreateClient());

    public ApiServer Api { get; }

    public PushServiceDouble Service { get; }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<Portal> StartAsync(params string[] settings)
    {
        var service = await PushServiceDouble.StartAsync();
        return new Portal(await TestApi.StartAsync(["--Push:AllowPrivateEndpoints=true", .. settings]), service);
    }

    /// <summary>A token of a user.</summary>
    public async Task<string> TokenOfAsync(string user)
    {
        using var answer = await _http.PostAsync(
            new Uri($"/api/users/{user}/tokens", UriKind.Relative),
            content: null,
            Token
        );
        return (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("token").GetString()!;
    }

    /// <summary>The page of a user.</summary>
    public async Task<string> PageOfAsync(string user) =>
        new Uri(Api.BaseAddress, $"/notifications#token={await TokenOfAsync(user)}").AbsoluteUri;

    /// <summary>Notifies; the id.</summary>
    public async Task<string> SendAsync(object message)
    {
        using var answer = await _http.PostAsJsonAsync(new Uri("/api/notifications", UriKind.Relative), message, Token);
        answer.EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("id").GetString()!;
    }

    /// <summary>Another browser of a user, at the push service of our own.</summary>
    public async Task<PushDevice> SubscribeAsync(string user)
    {
        var device = Service.Subscribe();
        await SubscribeAsync(user, device.ToJson());
        return device;
    }

    /// <summary>Passes a browser's subscription on, without its user agent.</summary>
    public async Task SubscribeAsync(string user, object subscription)
    {
        using var answer = await AskAsync(
            HttpMethod.Post,
            "/push/subscriptions",
            user,
            JsonContent.Create(subscription)
        );
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>A user acknowledges or forgets on a page.</summary>
    public async Task MarkAsync(string user, string notification, string verb)
    {
        using var answer = await AskAsync(
            HttpMethod.Post,
            $"/push/notifications/{notification}/{verb}",
            user,
            content: null
        );
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>A user sets mutes and quiet hours.</summary>
    public async Task SetPreferencesAsync(string user, object preferences)
    {
        using var answer = await AskAsync(HttpMethod.Put, "/push/preferences", user, JsonContent.Create(preferences));
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>A user removes all his devices, from elsewhere.</summary>
    public async Task RemoveDevicesAsync(string user)
    {
        using var answer = await AskAsync(HttpMethod.Delete, "/push/subscriptions", user, content: null);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>What a user is answered.</summary>
    public async Task<JsonNode> GetAsync(string user, string path)
    {
        using var answer = await AskAsync(HttpMethod.Get, path, user, content: null);
        answer.EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<JsonNode>(Token))!;
    }

    /// <summary>Asks as a user until it is as it should.</summary>
    public Task UntilAsync(string user, string path, Predicate<JsonNode> holds) =>
        UntilAsync(() => GetAsync(user, path), holds);

    /// <summary>Asks as the portal's server until it is as it should.</summary>
    public Task UntilAsync(string path, Predicate<JsonNode> holds) =>
        UntilAsync(
            async () => (await _http.GetFromJsonAsync<JsonNode>(new Uri(path, UriKind.Relative), Token))!,
            holds
        );

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Api.DisposeAsync();
        await Service.DisposeAsync();
    }

    private static async Task UntilAsync(Func<Task<JsonNode>> ask, Predicate<JsonNode> holds)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(Token);
        patience.CancelAfter(Patience);
        while (await ask() is var answer && !holds(answer))
        {
            Assert.False(patience.IsCancellationRequested, answer.ToJsonString());
            await Task.Delay(Pause, TimeProvider.System, Token);
        }
    }

    private async Task<HttpResponseMessage> AskAsync(HttpMethod method, string path, string user, HttpContent? content)
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await TokenOfAsync(user));
        return await _http.SendAsync(request, Token);
    }
}
