namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private readonly List<string> _staffAccounts = [];

    /// <summary>Creates an account with a session, a passkey, an unanswered challenge and a reset link.</summary>
    private async Task PlantStaffAccountAsync(MarkedPerson person)
    {
        var account = new
        {
            email = person.MarkEmail("staffemail"),
            name = person.Mark("staffname"),
            roles = new[] { new RoleAssignment("auditor", Campaigns: [], ExpiresAt: null) },
        };
        var invitation = await PostAsync("/api/staff", account);
        var id = (string)invitation["accountId"]!;
        _staffAccounts.Add(id);

        using var browser = new StaffBrowser(
            new HttpClient(new ContractHandler()) { BaseAddress = _visitor.BaseAddress }
        );
        Assert.Null(await browser.TryUseLinkAsync((string)invitation["url"]!));

        using var authenticator = new SoftwareAuthenticator(Domain);
        var name = ("name", person.Mark("passkey"));
        var challenge = await RequestChallengeAsync();
        var error = await browser.TryPostAsync(
            "account/passkeys",
            name,
            ("challenge", (string)challenge["id"]!),
            ("credential", authenticator.Create(challenge["options"]!))
        );
        Assert.Null(error);
        await RequestChallengeAsync();
        await PostAsync($"/api/staff/{id}/link", new { sendEmail = true });

        Task<JsonNode> RequestChallengeAsync() =>
            browser.PostAsync("account/passkeys/challenge", name, ("current", StaffBrowser.Password));
    }
}
