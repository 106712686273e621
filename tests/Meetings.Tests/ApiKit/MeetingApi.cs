namespace Actors.ApiKit;

/// <summary>
/// An API fixture with three fake BigBlueButton servers. Two of them form a pool. The third is configured under several
/// names, one for each checksum algorithm or secret under test.
/// </summary>
public sealed class MeetingApi : IAsyncLifetime
{
    /// <summary>The configured maximum number of personal links per meeting.</summary>
    public const int MaxLinks = 8;

    private static int s_lastId;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ApiServer Server { get; private set; } = null!;

    public ManualBbbTimeouts BbbTimeouts { get; } = new();

    public SubscriptionRenewalTrigger Renewals { get; } = new();

    public BbbDouble StandaloneBbb { get; private set; } = null!;

    public IReadOnlyList<BbbDouble> BbbPool { get; private set; } = [];

    /// <summary>A client that has no token and does not follow redirects.</summary>
    public HttpClient AnonymousClient { get; private set; } = null!;

    public HttpClient AdminClient { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        StandaloneBbb = await BbbDouble.StartAsync();
        BbbPool = [await BbbDouble.StartAsync(), await BbbDouble.StartAsync()];
        Server = await ApiServer.StartAsync(ConfigureServices, [.. GetCommandLineSettings()]);
        AnonymousClient = new HttpClient(
            new ContractHandler(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false })
        )
        {
            BaseAddress = Server.BaseAddress,
        };
        AdminClient = Server.CreateClient();
    }

    public async ValueTask DisposeAsync()
    {
        AnonymousClient.Dispose();
        AdminClient.Dispose();
        await Server.DisposeAsync();
        await StandaloneBbb.DisposeAsync();
        foreach (var server in BbbPool)
        {
            await server.DisposeAsync();
        }
    }

    public static string NewIdempotentId() => $"form-{Interlocked.Increment(ref s_lastId)}";

    public Task<HttpResponseMessage> PostMeetingAsync(object body, string slug = "sha256") =>
        AdminClient.PostAsJsonAsync($"/bbb/{slug}/meeting/".ToUri(), body, Cancellation);

    /// <summary>Creates a meeting and returns the <c>data</c> property of the response.</summary>
    public async Task<JsonNode> CreateMeetingAsync(object body, string slug = "sha256")
    {
        using var response = await PostMeetingAsync(body, slug);
        var json = await response.ReadJsonAsync();
        Assert.Equal((HttpStatusCode.OK, 0), (response.StatusCode, (int)json["err"]!));
        return json["data"]!;
    }

    public Task<JsonNode> CreateMeetingAsync(string slug = "sha256") =>
        CreateMeetingAsync(new { name = "Rendez-vous", idempotent_id = NewIdempotentId() }, slug);

    /// <summary>Sends a GET request to a join link. By default, it asks for HTML, as a browser does.</summary>
    public Task<HttpResponseMessage> RequestJoinLinkAsync(JsonNode link, string accept = "text/html", string query = "")
    {
        var request = new HttpRequestMessage(HttpMethod.Get, (string)link! + query);
        request.Headers.Add("Accept", accept);
        return AnonymousClient.SendAsync(request, Cancellation);
    }

    /// <summary>Follows a link into the conference and returns the BigBlueButton join URL.</summary>
    public async Task<Uri> JoinConferenceAsync(JsonNode link, string query = "")
    {
        using var redirect = await RequestJoinLinkAsync(link, query: query);
        Assert.Equal(HttpStatusCode.Redirect, redirect.StatusCode);
        using var page = await AnonymousClient.GetAsync(redirect.Headers.Location, Cancellation);
        Assert.Contains("id=\"person\"", await page.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        return redirect.Headers.Location!;
    }

    public async Task<JsonNode> GetDataAsync(JsonNode url)
    {
        using var response = await AnonymousClient.GetAsync((string)url!, Cancellation);
        return (await response.ReadJsonAsync())["data"]!;
    }

    /// <summary>Posts a valid request as the administrator and returns the response's <c>data</c>.</summary>
    public async Task<JsonNode?> PostAsync(string url, object? body = null)
    {
        using var response = await AdminClient.PostAsJsonAsync(url, body ?? new { }, Cancellation);
        var json = await response.ReadJsonAsync();
        Assert.Equal((HttpStatusCode.OK, 0), (response.StatusCode, (int)json["err"]!));
        return json["data"];
    }

    /// <summary>Waits until the lobby, opened with the shared link, meets a condition.</summary>
    public Task WaitForLobbyAsync(JsonNode meeting, Func<JsonNode, bool> condition) =>
        Eventually.TrueAsync(async () =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/meetings/{meeting["guid"]}/lobby");
            request.Headers.Add("X-Meeting-Link", $"{meeting["join_user_url"]}".Split('/')[^2]);
            using var response = await AnonymousClient.SendAsync(request, Cancellation);
            return condition(await response.ReadJsonAsync());
        });

    public Task WaitForRunningStateAsync(JsonNode meeting, bool running) =>
        AnonymousClient.GetUntilAsync((string)meeting["is_running_url"]!, response =>
            (bool)response["data"]! == running
        );

    public static async Task AssertErrorAsync(HttpResponseMessage response, HttpStatusCode status, string kind)
    {
        var json = await response.ReadJsonAsync();
        Assert.Equal(
            (status, 1, kind, (JsonNode?)null),
            (response.StatusCode, (int)json["err"]!, (string)json["err_class"]!, json["data"])
        );
        Assert.NotEqual("", (string)json["err_desc"]!);
    }

    private void ConfigureServices(IServiceCollection services)
    {
        BbbTimeouts.RegisterServices(services);
        Renewals.RegisterServices(services);

        // Make the API stop retrying almost at once, so that a request fails when its first BigBlueButton call fails.
        services.GetSettings<MeetingOptions>().RetryTimeout = TimeSpan.FromMilliseconds(100);
    }

    private IEnumerable<string> GetCommandLineSettings()
    {
        foreach (var algorithm in (string[])["sha1", "sha256", "sha384", "sha512"])
        {
            yield return $"--Bbb:Servers:{algorithm}:Url={StandaloneBbb.Address}";
            yield return $"--Bbb:Servers:{algorithm}:Secret={StandaloneBbb.Secret}";
            yield return $"--Bbb:Servers:{algorithm}:Algorithm={algorithm}";
        }

        for (var i = 0; i < BbbPool.Count; i++)
        {
            yield return $"--Bbb:Servers:p{i}:Url={BbbPool[i].Address}";
            yield return $"--Bbb:Servers:p{i}:Secret={BbbPool[i].Secret}";
        }

        yield return "--Bbb:Pools:pool=p0,p1";
        yield return $"--Bbb:Servers:wrong:Url={StandaloneBbb.Address}";
        yield return "--Bbb:Servers:wrong:Secret=another";
        yield return $"--Bbb:Servers:rolling:Url={StandaloneBbb.Address}api/";
        yield return "--Bbb:Servers:rolling:Secret=the-next-one";
        yield return $"--Bbb:Servers:rolling:PreviousSecret={StandaloneBbb.Secret}";
        yield return $"--Bbb:MaxLinks={MaxLinks}";
        yield return "--Bbb:MoveAfter=00:00:00.2";
        yield return "--Bbb:PollInterval=00:00:00.2";
        yield return "--Limits:Misses=100000";
        yield return "--Logging:LogLevel:Actors.Requests=Debug";
    }
}
