using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

public sealed class FirstAdministratorTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SetupLink_CreatesOneProtectedAdministrator_UntilAccountsAreSwitchedOff()
    {
        await using var api = await ApiServer.StartAsync();
        var file = Path.Combine(api.DataPath, InitialAdminLink.FileName);
        var secret = StaffBrowser.GetSecret((await File.ReadAllTextAsync(file, Cancellation)).Trim());
        using var browser = new StaffBrowser(api.CreateClient(admin: false));
        browser.Client.DefaultRequestHeaders.Add("Accept-Language", "en-GB");

        Assert.Equal("invalid_link", await TrySetUpAsync(browser, "", "mallory@example.org"));
        Assert.Null(await TrySetUpAsync(browser, secret, "ada@example.org"));
        Assert.Equal("invalid_link", await TrySetUpAsync(browser, secret, "mallory@example.org"));
        Assert.Equal(HttpStatusCode.OK, await browser.GetStatusAsync("/console/team"));
        Assert.DoesNotContain(secret, api.Log, StringComparison.Ordinal);

        using var admin = api.CreateClient();
        var profile = await admin.GetFromJsonAsync<JsonNode>("/api/organisation/profile", Cancellation);
        Assert.Equal("en", (string?)profile!["language"]);
        Assert.Equal("Australia/Brisbane", (string?)profile["timeZone"]);
        using var put = await admin.PutAsJsonAsync("/api/organisation/profile", new { language = "en" }, Cancellation);
        put.EnsureSuccessStatusCode();
        Assert.Equal("Australia/Brisbane", api.Services.GetRequiredService<PublicOptions>().Zone.Id);
        var team = await admin.GetFromJsonAsync<JsonNode>("/api/staff", Cancellation);
        var path = $"/api/staff/{Assert.Single(team!["items"]!.AsArray())!["id"]}";
        using var demoted = await admin.PutAsJsonAsync($"{path}/roles", new SetStaffRolesRequest([]), Cancellation);
        using var deactivated = await admin.PostAsync($"{path}/deactivate".ToUri(), content: null, Cancellation);
        using var deleted = await admin.DeleteAsync(path.ToUri(), Cancellation);
        using var temporary = api.CreateClient(admin: false);
        var request = new CreateTokenRequest("Temporary", [Scopes.Admin], TimeProvider.System.GetUtcNow().AddDays(30));
        using var created = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        var key = await created.Content.ReadFromJsonAsync<JsonNode>(Cancellation);
        temporary.DefaultRequestHeaders.Authorization = new("Bearer", (string?)key!["token"]);
        using var forced = await temporary.PostAsync($"{path}/deactivate?force=true".ToUri(), null, Cancellation);
        foreach (var response in (HttpResponseMessage[])[demoted, deactivated, deleted, forced])
        {
            await response.ShouldBeProblemAsync(HttpStatusCode.Conflict, "last_administrator");
        }

        // An unchanged role can be saved, even by a temporary administrator, and needs no 'expiresAt'.
        var roles = JsonNode.Parse("""{"roles":[{"role":"admin","campaigns":[]}]}""");
        using var unchanged = await temporary.PutAsJsonAsync($"{path}/roles", roles, Cancellation);
        Assert.Equal(HttpStatusCode.OK, unchanged.StatusCode);

        await api.RestartAsync("--Accounts:Enabled=false");

        Assert.False(File.Exists(file));
        Assert.Equal(HttpStatusCode.Unauthorized, await browser.GetStatusAsync());
        Assert.Equal("accounts_disabled", await browser.TrySignInAsync("ada@example.org"));
    }

    [Theory]
    [InlineData(0, true, false)]
    [InlineData(30, false, false)]
    [InlineData(30, true, true)]
    public void Language_OfAnInstallationThatRanOnTokens_IsKept(int ageInDays, bool isUsed, bool isKept)
    {
        var start = DateTimeOffset.UnixEpoch;
        var token = new ApiToken("id", "admin", [], [], start, RevokedAt: null, UsedAt: isUsed ? start : null);

        Assert.Equal(isKept, InitialLocale.IsInService([token], start.AddDays(ageInDays)));
    }

    [Theory]
    [InlineData("Europe/Oslo", "Europe/Oslo")]
    [InlineData("Asia/Calcutta", "Asia/Kolkata")]
    [InlineData("Etc/Unknown", null)]
    [InlineData("", null)]
    public void TimeZone_OfABrowser_IsTakenUnderItsCurrentName(string reported, string? expected) =>
        Assert.Equal(expected, TimeZones.FindIanaId(reported));

    private static Task<string?> TrySetUpAsync(StaffBrowser browser, string secret, string email) =>
        browser.TryPostAsync(
            "setup",
            ("secret", secret),
            ("email", email),
            ("name", "Ada"),
            ("timeZone", "Australia/Brisbane"),
            ("password", StaffBrowser.Password)
        );
}
