namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class TeamConsoleTests(ConsoleHost host)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private StaffAccountStore Accounts => host.Factory.Services.GetRequiredService<StaffAccountStore>();

    [Fact]
    public async Task Invitation_RejectedByTheMailServer_SaysSoInItsRow()
    {
        var account = CreateAccount("Mistyped");
        var link = CreateLink();
        await Accounts.TryInviteAsync(account, link, Cancellation);
        var mails = host.Factory.Services.GetRequiredService<MailStore>();
        var row = $"{link.GetMailId(account.Id)}>{account.Email}";
        await mails.EnqueueAsync(row, [1], link.ExpiresAt, Cancellation);

        await mails.MarkFailedAsync(row, "550", retryAt: null, Cancellation);

        await using var page = await host.OpenPageAsync("/console/team");
        page.ShouldHaveRow("Mistyped", "Email failed");
        Assert.True((bool)(await host.GetAsync($"/api/staff/{account.Id}"))["emailFailed"]!);
    }

    [Fact]
    public async Task Deactivate_AColleagueWithAKeyAReportAndAMeeting_ShowsWhatEndsAndWhatContinues()
    {
        var account = CreateAccount("Leaver") with { PasswordHash = "hash" };
        await Accounts.TryInviteAsync(account, CreateLink(), Cancellation);
        var key = new ApiToken("leaver", "Leaver portal", [], [7], DateTimeOffset.UnixEpoch, RevokedAt: null)
        {
            CreatedBy = $"{account.Name} ({account.Id})",
        };
        await host.Factory.Services.GetRequiredService<TokenStore>().InsertAsync(key, Cancellation);
        var recipients = host.Factory.Services.GetRequiredService<ReportRecipients>();
        await recipients.SaveAsync(new(Monthly: null, account.Email), Cancellation);
        var meeting = await host.PostAsync(
            "/api/meetings",
            new
            {
                slug = "visio",
                idempotentId = "leaver",
                name = "Housing",
                start = "2099-01-05T10:00:00Z",
            }
        );
        await host.PostAsync(
            $"/api/meetings/{meeting["id"]}/links",
            new
            {
                id = "host",
                name = account.Name,
                role = "agent",
                email = account.Email,
            }
        );
        await using var page = await host.OpenPageAsync("/console/team");

        await page.ClickAsync("Leaver");
        await page.ClickAsync("Deactivate");

        await page.RefreshAsync();
        page.ShouldShow("until you revoke them: Leaver portal.");
        page.ShouldShow("The weekly figures on permits.");
        page.ShouldShow("1 coming meeting");
        await page.SubmitAsync();
        await using var options = await host.OpenPageAsync("/console/permits/options");
        options.ShouldShow($"has lost its role for permits: {account.Email}.");
        await recipients.SaveAsync(new(Monthly: null, Weekly: null), Cancellation);
    }

    [Theory]
    [InlineData("permit-dashboard-2027-01-04-2027-01-10")]
    [InlineData("permit-report-75-2027-01-1")]
    [InlineData("permit-total-2027-01-1")]
    [InlineData("permit-correction-2027-01-04")]
    [InlineData("permit-instructor-2027-01-04-ab")]
    [InlineData("permit-alert-1-1-100-1")]
    [InlineData("webhook-a-1")]
    [InlineData("staff-notice:staff:a:anonymisation:gala:1")]
    public void Email_ForStaff_IsOfAKindThatEndsWithTheAccount(string mailId) =>
        Assert.Single(host.Factory.Services.GetServices<StaffMailKind>(), kind =>
            mailId.StartsWith(kind.IdPrefix, StringComparison.Ordinal)
        );

    private static StaffAccount CreateAccount(string name) =>
        new(StaffAccount.CreateId(), $"{name.ToLowerInvariant()}@example.org", name, [new("meetings", [])], "stamp");

    private static StaffLink CreateLink() =>
        new(
            System.Security.Cryptography.RandomNumberGenerator.GetBytes(32),
            DateTimeOffset.MaxValue.AddYears(-1),
            "token"
        );
}
