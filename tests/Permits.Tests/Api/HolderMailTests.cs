using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests the emails that staff send to a permit's holder.</summary>
public sealed class HolderMailTests
{
    private const string Permit = "/api/permits/manual_820001";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SheetAndWithdrawal_RequestedTwice_AreEachSentOnce_WithoutTheReason()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var office = await StartWithPermitAsync(smtp, "zoe@example.org");

        await office.PostAsync($"{Permit}/email");
        await office.PostAsync($"{Permit}/email");
        var sheet = await smtp.WaitForNextMailAsync();
        await office.PostAsync($"{Permit}/withdraw", new { reason = "Fees unpaid" });
        await office.PostAsync($"{Permit}/withdraw", new { notifyHolder = true });
        await office.PostAsync($"{Permit}/withdraw", new { notifyHolder = true });
        var notice = await smtp.WaitForNextMailAsync();

        Assert.Equal("Das Blatt zu Ihrer Erlaubnis", (string?)sheet["subject"]);
        Assert.Contains(sheet["attachments"]!.AsArray(), file => (string?)file!["name"] == "820001.pdf");
        Assert.Equal("Ihre Erlaubnis wurde widerrufen", (string?)notice["subject"]);
        Assert.DoesNotContain("unpaid", notice.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(["withdrawalEmailed", "withdrawn", "sheetEmailed", "issued"], await ListKindsAsync(office));
    }

    [Theory]
    [InlineData("email", "withdraw")]
    [InlineData("withdraw", "reinstate")]
    public async Task Email_OutdatedWhileItWaits_IsRecalled_AndTheHistorySaysSo(string request, string change)
    {
        await using var smtp = await MailServer.StartAsync();

        // The mail server defers the first attempt for this address.
        await using var office = await StartWithPermitAsync(smtp, "later@example.org");
        await office.PostAsync($"{Permit}/{request}", new { notifyHolder = true });

        await office.PostAsync($"{Permit}/{change}");

        await WaitForEntryAsync(office, "emailRecalled");
    }

    [Fact]
    public async Task Email_ToAnAddressThatIsRefused_IsShownAsFailed()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var office = await StartWithPermitAsync(smtp, "nobody@example.org");

        await office.PostAsync($"{Permit}/email");

        await WaitForEntryAsync(office, "emailFailed");
    }

    [Theory]
    [InlineData(null, "holder_without_email")]
    [InlineData("zoe@example.org", "email_not_set_up")]
    public async Task Withdraw_WithANoticeThatCannotBeSent_IsRefusedAndChangesNothing(string? email, string code)
    {
        await using var office = await StartAsync();
        await EnterAsync(office, email);
        using var client = office.Api.CreateClient();

        using var response = await client.PostAsJsonAsync(
            $"{Permit}/withdraw",
            new { notifyHolder = true },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        Assert.Equal(code, (string?)(await response.ReadJsonAsync())["code"]);
        Assert.Equal(["issued"], await ListKindsAsync(office));
    }

    [Theory]
    [InlineData("application/json")]
    [InlineData("application/x-www-form-urlencoded")]
    public async Task Withdraw_WithAnEmptyBody_Works(string contentType)
    {
        await using var office = await StartAsync();
        await EnterAsync(office, email: null);
        using var client = office.Api.CreateClient();
        using var empty = new StringContent("", Encoding.UTF8, contentType);

        using var response = await client.PostAsync($"{Permit}/withdraw".ToUri(), empty, Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    private static async Task<ConnectedOffice> StartWithPermitAsync(MailServer smtp, string email)
    {
        var office = await StartAsync(
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=None",
            "--Mail:From=a@example.org"
        );
        await EnterAsync(office, email);
        return office;
    }

    private static Task<JsonNode> EnterAsync(ConnectedOffice office, string? email) =>
        office.PostAsync(
            "/api/permits",
            new
            {
                number = 820_001,
                lastName = "Adler",
                birthDate = BirthDate,
                starts = "2026-01-01",
                ends = "2026-12-31",
                email,
                locale = "de",
            }
        );

    private static Task WaitForEntryAsync(ConnectedOffice office, string kind) =>
        Eventually.TrueAsync(async () =>
        {
            await office.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
            return (await ListKindsAsync(office)).Contains(kind, StringComparer.Ordinal);
        });

    private static async Task<List<string>> ListKindsAsync(ConnectedOffice office) =>
        [.. (await office.GetAsync($"{Permit}/history"))["items"]!.AsArray().Select(line => $"{line!["kind"]}")];
}
