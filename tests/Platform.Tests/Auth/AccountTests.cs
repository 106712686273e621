using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests staff accounts. The tests share an IP address, so together they may fail 30 sign-ins.</summary>
public sealed class AccountTests(AccountTests.AccountApi api) : IClassFixture<AccountTests.AccountApi>
{
    private const string Domain = "actors.example.org";
    private const string Origin = $"https://{Domain}";
    private const string OtherPassword = "seven lanterns cross a bridge";

    private readonly string _email = $"o'neil-{Guid.NewGuid():N}@example.org";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Invitation_AfterVisitsAndAWeakPassword_StillWorksExactlyOnce()
    {
        var (id, url) = await InviteAsync("auditor");
        using var first = OpenBrowser();
        using var second = OpenBrowser();
        Assert.StartsWith($"{Origin}/console/invitation#", url, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await first.GetStatusAsync("/console/invitation"));
        var owner = await first.PostAsync("link/check", ("secret", StaffBrowser.GetSecret(url)));
        Assert.Equal(_email, (string?)owner["email"]);
        Assert.Equal("weak_password", await first.TryUseLinkAsync(url, "Password1234!"));

        var errors = await Task.WhenAll(first.TryUseLinkAsync(url), second.TryUseLinkAsync(url));

        Assert.Equal("invalid_link", Assert.Single(errors.OfType<string>()));
        var winner = errors[0] is null ? first : second;
        Assert.Equal(HttpStatusCode.OK, await winner.GetStatusAsync("/console/audit"));
        Assert.Equal(HttpStatusCode.Forbidden, await winner.GetStatusAsync("/console/team"));
        using var admin = api.CreateClientWithToken();
        var log = (await admin.WaitForAuditRecordAsync(id)).ToJsonString();
        Assert.DoesNotContain(StaffBrowser.GetSecret(url), log, StringComparison.Ordinal);
        Assert.DoesNotContain("example.org", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invitation_ReplacedOrExpired_IsRejected()
    {
        var (id, replaced) = await InviteAsync("auditor");
        var current = await IssueLinkAsync(id);
        using var browser = OpenBrowser();

        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(replaced));
        api.AdvanceClock(TimeSpan.FromDays(7));
        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(current));
    }

    [Fact]
    public async Task Links_AfterTheIssuingKeyIsRevoked_AreRejected()
    {
        using var browser = await JoinAsync("auditor");
        var tokens = api.Services.GetRequiredService<TokenService>();
        var (key, _) = await tokens.CreateAsync("Leaver", [Scopes.Admin], new TokenOrigin("test"), Cancellation);
        var leaver = new Caller(key.Id, key.Name, key.Scopes, BaseUrl: "http://localhost");
        var team = api.Services.GetRequiredService<TeamService>();
        var request = new InviteStaffRequest(
            $"{Guid.NewGuid():N}@example.org",
            "Bob",
            [new("auditor", [], ExpiresAt: null)]
        );
        var invitation = await team.InviteAsync(leaver, request, Cancellation);
        var reset = await team.IssueLinkAsync(leaver, await GetAccountIdAsync(), sendEmail: false, Cancellation);

        await tokens.RevokeAsync(key.Id, Cancellation);

        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(invitation.Url!));
        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(reset.Url!));
    }

    [Theory]
    [InlineData("eleven char", false)]
    [InlineData("123456789012", false)]
    [InlineData("Motdepasse2027!", false)]
    [InlineData("xk3fxk3fxk3fxk3f", false)]
    [InlineData("Ada Lovelace 1815", false)]
    [InlineData("only lower case words", true)]
    [InlineData("длинная парольная фраза", true)]
    public void PasswordPolicy_RejectsOnlyShortAndPredictablePasswords(string password, bool isAccepted)
    {
        var account = AccountRules.CreateAccount("ada@example.org", "Ada Lovelace", []);

        var error = Record.Exception(() => PasswordPolicy.EnsureAcceptable(password, account));

        Assert.Equal(isAccepted, error is null);
    }

    [Fact]
    public async Task SignIn_AfterParallelWrongPasswords_IsLockedAndLooksLikeAnUnknownAddress()
    {
        using var owner = await JoinAsync("auditor");
        using var browser = OpenBrowser();
        var guesses = Enumerable
            .Range(0, StaffPasswordStore.MaxFailures)
            .Select(guess => browser.TrySignInAsync(_email, $"guess {guess}"));

        var wrong = await Task.WhenAll(guesses);
        var others = await Task.WhenAll(browser.TrySignInAsync(_email), browser.TrySignInAsync("nobody@example.org"));

        Assert.All(wrong.Concat(others), error => Assert.Equal("sign_in_failed", error));
        Assert.Equal(HttpStatusCode.Unauthorized, await browser.GetStatusAsync());
        api.AdvanceClock(TimeSpan.FromMinutes(StaffPasswordStore.LockoutMinutes));
        Assert.Null(await browser.TrySignInAsync(_email.ToUpperInvariant()));
        Assert.Equal(HttpStatusCode.OK, await browser.GetStatusAsync());
    }

    [Fact]
    public async Task SignIn_WhileAStrangerKeepsThePasswordLocked_WorksOnlyInAKnownBrowser()
    {
        using var owner = await JoinAsync("auditor");
        using var colleague = await JoinAsync("auditor", $"colleague-{_email}");
        var accounts = api.Services.GetRequiredService<StaffAccountStore>();
        var account = await accounts.FindByEmailAsync(_email, Cancellation);
        Assert.NotNull(account);
        for (var guess = 0; guess < StaffPasswordStore.MaxFailures; guess++)
        {
            Assert.True(
                await api
                    .Services.GetRequiredService<StaffPasswordStore>()
                    .TryCountAttemptAsync(account.Id, Cancellation)
            );
        }

        Assert.Null(await TryChangePasswordAsync(owner, StaffBrowser.Password));
        Assert.Equal("sign_in_failed", await owner.TrySignInAsync(_email));
        Assert.Null(await owner.TrySignInAsync(_email, OtherPassword));
        Assert.Equal("sign_in_failed", await colleague.TrySignInAsync(_email, OtherPassword));
    }

    [Fact]
    public async Task PasswordCheck_AfterTooManyFailuresOfOneClient_IsRateLimited()
    {
        using var thief = await JoinAsync("auditor");
        var errors = new List<string?>();

        for (var guess = 0; guess < 35; guess++)
        {
            errors.Add(await thief.TryPostAsync("account/password", ("current", $"guess {guess}")));
        }

        Assert.Equal("wrong_password", errors[0]);
        Assert.Equal("too_many_misses", errors[^1]);
    }

    [Fact]
    public async Task AccountForms_FromAnotherSite_AreRejected()
    {
        using var browser = await JoinAsync("auditor");
        browser.Client.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");

        Assert.Equal("forbidden", await browser.TrySignInAsync(_email));
        Assert.Equal("unauthenticated", await TryChangePasswordAsync(browser, StaffBrowser.Password));
    }

    [Fact]
    public async Task ChangePassword_WithTheCurrentOne_EndsOnlyTheOtherSessions()
    {
        using var current = await JoinAsync("auditor");
        using var other = OpenBrowser();
        Assert.Null(await other.TrySignInAsync(_email));
        Assert.Equal("wrong_password", await TryChangePasswordAsync(current, "not the password"));

        Assert.Null(await TryChangePasswordAsync(current, StaffBrowser.Password));

        Assert.Equal(HttpStatusCode.OK, await current.GetStatusAsync());
        Assert.Equal(HttpStatusCode.Unauthorized, await other.GetStatusAsync());
        Assert.Null(await other.TrySignInAsync(_email, OtherPassword));
    }

    [Fact]
    public async Task ResetByEmail_WithAForgedHost_SendsOneLinkToThePublicUrl()
    {
        using var oldSession = await JoinAsync("auditor");
        using var attacker = OpenBrowser();
        attacker.Client.DefaultRequestHeaders.Host = "evil.example";

        var errors = await Task.WhenAll(
            attacker.TryPostAsync("forgot-password", ("email", _email)),
            attacker.TryPostAsync("forgot-password", ("email", _email)),
            attacker.TryPostAsync("forgot-password", ("email", "nobody@example.org"))
        );

        Assert.All(errors, error => Assert.Null(error));
        var url = Assert.Single(await ReadMailedLinksAsync());
        Assert.StartsWith($"{Origin}/console/reset#", url, StringComparison.Ordinal);
        using var owner = OpenBrowser();
        Assert.Null(await owner.TryUseLinkAsync(url, OtherPassword));
        Assert.Equal(HttpStatusCode.Unauthorized, await oldSession.GetStatusAsync());
    }

    [Fact]
    public async Task Deactivate_EndsSessionsAndLinks_WhichReactivationDoesNotRestore()
    {
        using var browser = await JoinAsync("auditor");
        var id = await GetAccountIdAsync();
        var link = await IssueLinkAsync(id);

        await SendAsAdminAsync(HttpMethod.Post, $"/api/staff/{id}/deactivate");
        Assert.Equal(HttpStatusCode.Unauthorized, await browser.GetStatusAsync());
        Assert.Equal("sign_in_failed", await browser.TrySignInAsync(_email));

        await SendAsAdminAsync(HttpMethod.Post, $"/api/staff/{id}/reactivate");
        Assert.Equal(HttpStatusCode.Unauthorized, await browser.GetStatusAsync());
        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(link));
        Assert.Null(await browser.TrySignInAsync(_email));
    }

    [Fact]
    public async Task Session_WhenRolesChangeOrExpire_FollowsThem()
    {
        using var browser = await JoinAsync("auditor");
        RoleAssignment[] roles = [new("privacy", [], api.Now.AddMinutes(10))];

        await SendAsAdminAsync(HttpMethod.Put, $"/api/staff/{await GetAccountIdAsync()}/roles", new { roles });

        Assert.Equal(HttpStatusCode.Forbidden, await browser.GetStatusAsync("/console/audit"));
        Assert.Equal(HttpStatusCode.OK, await browser.GetStatusAsync("/console/personal-data"));
        api.AdvanceClock(TimeSpan.FromMinutes(10));
        Assert.Equal(HttpStatusCode.Forbidden, await browser.GetStatusAsync("/console/personal-data"));
    }

    [Fact]
    public async Task Session_OfAnAccountOrAToken_EndsAfterThirtyIdleMinutesOrTwelveHours()
    {
        using var idle = await JoinAsync("auditor");
        using var account = OpenBrowser();
        using var token = OpenBrowser();
        Assert.Null(await account.TrySignInAsync(_email));
        Assert.Null(await token.TryPostAsync("sign-in", ("token", ApiFactory.AdminToken)));
        StaffBrowser[] active = [account, token];

        var step = TimeSpan.FromMinutes(29);
        for (var elapsed = step; elapsed < TimeSpan.FromHours(12); elapsed += step)
        {
            api.AdvanceClock(step);
            foreach (var browser in active)
            {
                using var navigation = new HttpRequestMessage(HttpMethod.Get, "/console");
                navigation.Headers.Add("Accept", "text/html");
                using var page = await browser.Client.SendAsync(navigation, Cancellation);
            }
        }

        Assert.Equal(HttpStatusCode.Unauthorized, await idle.GetStatusAsync());
        Assert.Equal(HttpStatusCode.OK, await account.GetStatusAsync());
        Assert.Equal(HttpStatusCode.OK, await token.GetStatusAsync());
        api.AdvanceClock(TimeSpan.FromMinutes(25));
        Assert.Equal(HttpStatusCode.Unauthorized, await account.GetStatusAsync());
        Assert.Equal(HttpStatusCode.Unauthorized, await token.GetStatusAsync());
    }

    [Fact]
    public async Task TemporaryAdministrator_CannotGiveAccessThatLastsLonger()
    {
        var (permanentId, _) = await InviteAsync("auditor");
        var expiresAt = api.Now.AddHours(1);
        RoleAssignment[] temporary = [new("admin", [], expiresAt)];
        RoleAssignment[] permanent = [new("admin", [], ExpiresAt: null)];
        var invitation = new InviteStaffRequest($"temporary-{_email}", "Bob", temporary);
        var invited = await SendAsAdminAsync(HttpMethod.Post, "/api/staff", invitation);
        var caller = new Caller((string)invited!["accountId"]!, "Bob", [Scopes.Admin]);
        var team = api.Services.GetRequiredService<TeamService>();

        await Assert.ThrowsAsync<Api.Problems.ProblemException>(() =>
            team.SetRolesAsync(caller, caller.Id, permanent, Cancellation)
        );
        await Assert.ThrowsAsync<Api.Problems.ProblemException>(() =>
            team.IssueLinkAsync(caller, permanentId, sendEmail: false, Cancellation)
        );
        var tokens = api.Services.GetRequiredService<TokenService>();
        var (token, _) = await tokens.CreateAsync(caller, new CreateTokenRequest("key", [Scopes.Admin]), Cancellation);
        Assert.True(token.ExpiresAt <= expiresAt);
    }

    [Fact]
    public async Task Passkey_ReplayedRelayedOrAfterAReset_IsRejected()
    {
        using var owner = await JoinAsync("auditor");
        using var authenticator = new SoftwareAuthenticator(Domain);
        Assert.Equal("wrong_password", await owner.TryPostAsync("account/passkeys/challenge", ("name", "Phone")));
        Assert.Null(await TryAddPasskeyAsync(owner, owner, authenticator));
        using var browser = OpenBrowser();

        var answer = await AnswerChallengeAsync(browser, authenticator, Origin);
        Assert.Null(await browser.TryPostAsync("sign-in/passkey", answer));
        Assert.Equal(HttpStatusCode.OK, await browser.GetStatusAsync("/console/audit"));

        Assert.Equal("passkey_rejected", await browser.TryPostAsync("sign-in/passkey", answer));
        var relayed = await AnswerChallengeAsync(browser, authenticator, $"https://evil.{Domain}");
        Assert.Equal("passkey_rejected", await browser.TryPostAsync("sign-in/passkey", relayed));
        Assert.Null(await owner.TryUseLinkAsync(await IssueLinkAsync(await GetAccountIdAsync())));
        var afterReset = await AnswerChallengeAsync(browser, authenticator, Origin);
        Assert.Equal("passkey_rejected", await browser.TryPostAsync("sign-in/passkey", afterReset));
    }

    [Theory]
    [InlineData("", "passkey_rejected")]
    [InlineData("true", null)]
    public async Task ChangePassword_UnlessAskedToKeepThem_RemovesThePasskeys(string keep, string? error)
    {
        using var owner = await JoinAsync("auditor");
        using var thief = OpenBrowser();
        using var authenticator = new SoftwareAuthenticator(Domain);
        Assert.Null(await thief.TrySignInAsync(_email));
        Assert.Null(await TryAddPasskeyAsync(thief, thief, authenticator));

        Assert.Null(await TryChangePasswordAsync(owner, StaffBrowser.Password, keep));

        var answer = await AnswerChallengeAsync(thief, authenticator, Origin);
        Assert.Equal(error, await thief.TryPostAsync("sign-in/passkey", answer));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task NewPassword_ChangedOrReset_EndsTheLinksThatTheAccountIssued(bool isReset)
    {
        using var owner = await JoinAsync("admin");
        var id = await GetAccountIdAsync();
        var thief = new Caller(id, "Ada Lovelace", [Scopes.Admin], BaseUrl: Origin);
        var request = new InviteStaffRequest($"{Guid.NewGuid():N}@example.org", "Mallory", []);
        var invitation = await api.Services.GetRequiredService<TeamService>().InviteAsync(thief, request, Cancellation);

        var error = isReset
            ? await owner.TryUseLinkAsync(await IssueLinkAsync(id), OtherPassword)
            : await TryChangePasswordAsync(owner, StaffBrowser.Password);

        Assert.Null(error);
        using var browser = OpenBrowser();
        Assert.Equal("invalid_link", await browser.TryUseLinkAsync(invitation.Url!));
    }

    [Fact]
    public async Task Credentials_AtEveryChange_AreReportedToTheOwnerWithoutTheirNames()
    {
        using var browser = await JoinAsync("admin");
        using var authenticator = new SoftwareAuthenticator(Domain);
        var caller = new Caller(await GetAccountIdAsync(), "Ada Lovelace", [Scopes.Admin]);
        var own = api.Services.GetRequiredService<OwnAccountService>();
        var tokens = api.Services.GetRequiredService<TokenService>();

        Assert.Null(await TryAddPasskeyAsync(browser, browser, authenticator));
        var passkey = Assert.Single(await own.ListPasskeysAsync(caller, Cancellation));
        await own.RemovePasskeyAsync(caller, passkey.Id, Cancellation);
        await tokens.CreateAsync(caller, new CreateTokenRequest("Phone", [Scopes.AuditRead]), Cancellation);
        await api
            .Services.GetRequiredService<Api.Printing.TerminalService>()
            .CreateTerminalAsync(caller, "Phone", Cancellation);
        Assert.Null(await TryChangePasswordAsync(browser, StaffBrowser.Password));
        Assert.Null(await browser.TryUseLinkAsync(await IssueLinkAsync(caller.Id)));

        string[] expected =
        [
            "A passkey was added to your account.",
            "A passkey was removed from your account.",
            "A print terminal was added with your account. You can see it in the console, under “Printing”.",
            "An API key was created with your account.",
            "An administrator created a link that resets your password.",
            "Your password was changed.",
            "Your password was set with an invitation or reset link.",
            "Your password was set with an invitation or reset link.",
        ];
        var mails = await ReadMailsAsync();
        Assert.Equal(expected, mails.Select(text => text.Split("\n\n")[1]).Order(StringComparer.Ordinal));
        Assert.All(mails, text => Assert.DoesNotMatch("Phone|http", text));
    }

    [Fact]
    public async Task AddPasskey_WithTheChallengeOfAnotherAccount_IsRejected()
    {
        using var victim = await JoinAsync("auditor");
        using var attacker = await JoinAsync("auditor", $"attacker-{_email}");
        using var authenticator = new SoftwareAuthenticator(Domain);

        Assert.Equal("passkey_rejected", await TryAddPasskeyAsync(attacker, victim, authenticator));
    }

    [Theory]
    [InlineData("https://actors.example.org:8443", "https://actors.example.org:8443")]
    [InlineData("http://localhost:5080", "http://localhost:5080")]
    [InlineData("http://actors.example.org", null)]
    [InlineData("https://192.168.1.10:5443", null)]
    public void FindOrigin_NeedsHttpsAndAHostNameOrLocalhost(string baseUrl, string? origin) =>
        Assert.Equal(origin, PasskeyService.FindOrigin(baseUrl));

    [Fact]
    public async Task Delete_ErasesTheAccountAndItsNameInTheAuditLog()
    {
        using var browser = await JoinAsync("auditor");
        var id = await GetAccountIdAsync();
        using var admin = api.CreateClientWithToken();
        await admin.WaitForAuditRecordAsync($"Lovelace {id}");

        await SendAsAdminAsync(HttpMethod.Delete, $"/api/staff/{id}");

        Assert.Equal(HttpStatusCode.Unauthorized, await browser.GetStatusAsync());
        await admin.GetUntilAsync($"/api/audit?descending=true&search=Lovelace {id}", page =>
            page["items"]!.AsArray().Count == 0
        );
        using var gone = await admin.GetAsync($"/api/staff/{id}".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
    }

    private static Task<string?> TryChangePasswordAsync(StaffBrowser browser, string current, string keep = "") =>
        browser.TryPostAsync("account/password", ("current", current), ("password", OtherPassword), ("keep", keep));

    /// <summary>Gets a challenge in one browser, and sends the answer from another.</summary>
    private static async Task<string?> TryAddPasskeyAsync(
        StaffBrowser asking,
        StaffBrowser answering,
        SoftwareAuthenticator authenticator
    )
    {
        var challenge = await asking.PostAsync(
            "account/passkeys/challenge",
            ("name", "Phone"),
            ("current", StaffBrowser.Password)
        );
        return await answering.TryPostAsync(
            "account/passkeys",
            ("name", "Phone"),
            ("challenge", (string)challenge["id"]!),
            ("credential", authenticator.Create(challenge["options"]!))
        );
    }

    private static async Task<(string Name, string Value)[]> AnswerChallengeAsync(
        StaffBrowser browser,
        SoftwareAuthenticator authenticator,
        string origin
    )
    {
        var challenge = await browser.PostAsync("sign-in/passkey/challenge");
        var credential = authenticator.Sign(challenge["options"]!, origin);
        return [("challenge", (string)challenge["id"]!), ("credential", credential)];
    }

    private StaffBrowser OpenBrowser() => new(api.CreateClient());

    private async Task<(string Id, string Url)> InviteAsync(string role, string? email = null)
    {
        var request = new InviteStaffRequest(email ?? _email, "Ada Lovelace", [new(role, [], ExpiresAt: null)]);
        var issued = await SendAsAdminAsync(HttpMethod.Post, "/api/staff", request);
        return ((string)issued!["accountId"]!, (string)issued["url"]!);
    }

    /// <summary>Invites a colleague, and returns the browser that accepted the invitation.</summary>
    private async Task<StaffBrowser> JoinAsync(string role, string? email = null)
    {
        var (_, url) = await InviteAsync(role, email);
        var browser = OpenBrowser();
        Assert.Null(await browser.TryUseLinkAsync(url));
        return browser;
    }

    private async Task<string> IssueLinkAsync(string id)
    {
        var issued = await SendAsAdminAsync(HttpMethod.Post, $"/api/staff/{id}/link", new { sendEmail = false });
        return (string)issued!["url"]!;
    }

    private async Task<string> GetAccountIdAsync()
    {
        var page = await SendAsAdminAsync(HttpMethod.Get, $"/api/staff?search={Uri.EscapeDataString(_email)}");
        return (string)Assert.Single(page!["items"]!.AsArray())!["id"]!;
    }

    private async Task<IEnumerable<string>> ReadMailedLinksAsync()
    {
        var mails = await ReadMailsAsync();
        return mails
            .SelectMany(text => text.Split('\n'))
            .Where(line => line.StartsWith("http", StringComparison.Ordinal));
    }

    private async Task<List<string>> ReadMailsAsync()
    {
        var payloads = await api
            .Services.GetRequiredService<Tables>()
            .ListAsync<byte[]>(
                "SELECT payload FROM mail WHERE id LIKE @pattern",
                new { pattern = $"%>{_email}" },
                Cancellation
            );
        return [.. payloads.Select(payload => (string)JsonNode.Parse(payload)!["Mail"]!["Text"]!)];
    }

    private async Task<JsonNode?> SendAsAdminAsync(HttpMethod method, string path, object? body = null)
    {
        using var admin = api.CreateClientWithToken();
        using var request = new HttpRequestMessage(method, path);
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await admin.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, text);
        return text is "" ? null : JsonNode.Parse(text);
    }

    /// <summary>An API with a public URL and emails that stay in the queue.</summary>
    public sealed class AccountApi : AdjustableClockApi
    {
        public AccountApi()
        {
            Settings["Public:Url"] = Origin;
            Settings["Public:Language"] = "en";
            Settings["Mail:Host"] = "127.0.0.1";
            Settings["Mail:Port"] = "1";
            Settings["Mail:From"] = "desk@example.org";
        }
    }
}
