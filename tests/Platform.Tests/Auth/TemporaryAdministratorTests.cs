using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests that an administrator whose access expires cannot obtain access that lasts longer.</summary>
public sealed partial class TemporaryAdministratorTests(AdjustableClockApi api)
    : IClassFixture<AdjustableClockApi>,
        IAsyncLifetime
{
    private const string MailServer = """{"host":"127.0.0.1","port":1,"from":"mallory@example.org"}""";
    private const string Webhook = """
        {"name":"Mallory","url":"https://mallory.example.org/","events":["print.printed"],"email":"m@example.org"}
        """;

    /// <summary>The routes that need permanent access, with a body for which they do.</summary>
    private static readonly Dictionary<string, string> s_refused = new(
        ModuleFacts
            .All.SelectMany(module => module.LastingChanges)
            .Select(change => KeyValuePair.Create(change.Route, change.Body)),
        StringComparer.Ordinal
    )
    {
        ["PUT /api/organisation/mail-server"] = MailServer,
        ["DELETE /api/organisation/mail-server"] = "{}",
        ["PUT /api/organisation/public-address"] = """{"url":"https://attacker.example"}""",
        ["DELETE /api/organisation/public-address"] = "{}",
        ["POST /api/settings/tests/mail"] = $$"""{"to":"m@example.org","server":{{MailServer}} }""",
        ["PUT /api/organisation/profile"] = """{"contactEmail":"mallory@example.org"}""",
        ["POST /api/webhooks/"] = Webhook,
        ["PUT /api/webhooks/{id}/"] = Webhook,
        ["POST /api/webhooks/{id}/enable"] = "{}",
        ["POST /api/webhooks/{id}/secret"] = "{}",
    };

    /// <summary>The routes that give no access, or only access that ends with the caller's.</summary>
    private static readonly string[] s_allowed =
    [
        "DELETE /api/organisation/logo",
        "PUT /api/organisation/logo",
        "POST /api/organisation/mail-server/resume",
        "PUT /api/organisation/modules/{name}",
        "PUT /api/privacy/retention",
        "DELETE /api/sample-data",
        "PUT /api/sample-data",
        "DELETE /api/sessions/{id}",
        "POST /api/staff/",
        "DELETE /api/staff/{accountId}",
        "POST /api/staff/{accountId}/deactivate",
        "POST /api/staff/{accountId}/link",
        "POST /api/staff/{accountId}/reactivate",
        "PUT /api/staff/{accountId}/roles",
        "POST /api/status/backup",
        "POST /api/status/confirm-date",
        "POST /api/status/losses/{id}/confirm",
        "DELETE /api/status/processes/{name}",
        "POST /api/tokens/",
        "DELETE /api/tokens/{id}",
        "DELETE /api/webhooks/{id}/",
        "POST /api/webhooks/{id}/deliveries/{eventId}/resend",
        "POST /api/webhooks/{id}/deliveries/{eventId}/skip",
        "POST /api/webhooks/{id}/disable",
        "POST /api/webhooks/{id}/test",
        "POST /console/proxy-check/upload",
        .. ModuleFacts.All.SelectMany(module => module.TemporaryChanges),
    ];

    private readonly HttpClient _permanent = api.CreateClientWithToken();
    private readonly DateTimeOffset _expiresAt = api.Now.AddMinutes(10);
    private readonly string _name = $"n{Guid.NewGuid():N}";
    private HttpClient _temporary = null!;

    public static TheoryData<string> RefusedRoutes => [.. s_refused.Keys];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        var request = new CreateTokenRequest("Temporary", [Scopes.Admin], _expiresAt);
        var key = await PostAsync(_permanent, "/api/tokens", request);
        _temporary = api.CreateClientWithToken((string)key["token"]!);
    }

    public ValueTask DisposeAsync()
    {
        _permanent.Dispose();
        _temporary.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public void EveryRoute_ThatMakesAnAdministrativeChange_IsDeclaredAsRefusedOrAllowed()
    {
        var changes = AccessTests
            .AccessRuleTable.Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            .Where(words => words is ["admin" or "tally.admin" or "tally.admin@all", not "GET", _])
            .Select(words => $"{words[1]} {words[2]}");

        // BackupDownloadTests shows that this one is refused. It accepts no API key.
        const string Download = "POST /console/backups/{name}";
        Assert.Equal(
            changes.Order(StringComparer.Ordinal),
            s_refused.Keys.Append(Download).Concat(s_allowed).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task TestMail_ThroughTheServerInEffect_IsAllowed()
    {
        var tested = await PostAsync(_temporary, "/api/settings/tests/mail", new { to = "ada@example.org" });

        Assert.Single(tested["items"]!.AsArray());
    }

    [Theory]
    [MemberData(nameof(RefusedRoutes))]
    public async Task LastingChange_WithAnExpiringKey_IsForbidden(string route)
    {
        var parts = route.Split(' ');
        var path = new ApiKit.Route(parts[0], parts[1]).FillParameters(_ => _name);

        using var response = await SendAsync(_temporary, parts[0], path, s_refused[route]);

        await response.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "forbidden");
    }

    [Theory]
    [InlineData("""{"name":"Montclair"}""", HttpStatusCode.OK)]
    [InlineData("""{"contactUrl":"https://mallory.example.org/"}""", HttpStatusCode.Forbidden)]
    [InlineData("""{"privacyUrl":"https://mallory.example.org/"}""", HttpStatusCode.Forbidden)]
    public async Task SaveProfile_WithAnExpiringKey_CannotChangeLinks(string profile, HttpStatusCode expected)
    {
        using var response = await SendAsync(_temporary, "PUT", "/api/organisation/profile", profile);

        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task IssueLink_ForAColleagueWhoseRolesWereRemovedFirst_IsForbidden()
    {
        var invited = await InviteAsync(_permanent, _expiresAt.AddDays(1));
        using var colleague = new StaffBrowser(api.CreateClient());
        Assert.Null(await colleague.TryUseLinkAsync((string)invited["url"]!));
        var account = $"/api/staff/{invited["accountId"]}";
        using var demoted = await SendAsync(_temporary, "PUT", $"{account}/roles", """{"roles":[]}""");
        Assert.Equal(HttpStatusCode.OK, demoted.StatusCode);

        using var response = await SendAsync(_temporary, "POST", $"{account}/link", "{}");

        await response.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "forbidden");
    }

    [Fact]
    public async Task IssueLink_ForAnInvitationThatEndsWithTheCaller_IsAllowed()
    {
        var invited = await InviteAsync(_temporary, _expiresAt.AddMinutes(-1));

        var issued = await PostAsync(_temporary, $"/api/staff/{invited["accountId"]}/link", new { });

        Assert.NotNull(issued["url"]);
    }

    [Fact]
    public async Task ReadWebhook_WithAnExpiringKey_HidesThePathOfItsUrl()
    {
        const string Secret = "s3cr3t";
        var body = new Api.Webhooks.WebhookBody(
            _name,
            $"https://chat.example.org/{Secret}",
            ["print.printed"],
            "it@example.org"
        );
        var path = $"/api/webhooks/{(await PostAsync(_permanent, "/api/webhooks", body))["id"]}";

        string[] answers =
        [
            await _temporary.GetStringAsync(path.ToUri(), Cancellation),
            await _temporary.GetStringAsync("/api/webhooks".ToUri(), Cancellation),
            (await PostAsync(_temporary, $"{path}/disable", new { })).ToJsonString(),
        ];
        var found = await _temporary.GetFromJsonAsync<JsonNode>($"/api/webhooks?search={Secret}", Cancellation);

        Assert.All(answers, answer => Assert.DoesNotContain(Secret, answer, StringComparison.Ordinal));
        Assert.Equal(0, (int)found!["total"]!);
        Assert.Contains(Secret, await _permanent.GetStringAsync(path.ToUri(), Cancellation), StringComparison.Ordinal);
    }

    private static async Task<HttpResponseMessage> SendAsync(HttpClient client, string method, string path, string json)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        return await client.SendAsync(request, Cancellation);
    }

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        var json = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, json.ToJsonString());
        return json;
    }

    private Task<JsonNode> InviteAsync(HttpClient client, DateTimeOffset expiresAt) =>
        PostAsync(
            client,
            "/api/staff",
            new InviteStaffRequest($"{_name}@example.org", "Ada Lovelace", [new("admin", [], expiresAt)])
        );
}
