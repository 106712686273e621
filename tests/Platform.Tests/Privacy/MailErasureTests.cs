using Actors.Api.Printing;

namespace Actors.Platform.Tests.Privacy;

/// <summary>
/// Tests that an erasure removes a person's address from the keys of the mail queue and the audit log.
/// </summary>
public sealed class MailErasureTests(MailErasureTests.MailApi api) : IClassFixture<MailErasureTests.MailApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("attendee")]
    [InlineData("staff-account")]
    [InlineData("print-member")]
    public async Task Erasure_AfterEmailsThatBelongToNoRecord_LeavesNeitherTheAddressNorItsHash(string kind)
    {
        using var campaign = await api.NewCampaignAsync();
        var person = new MarkedPerson($"zqverased{kind[..5]}");
        var address = person.MarkEmail("email");
        var id = await CreateRecordAsync(campaign, kind, address);
        var test = new { to = address.ToUpperInvariant(), message = new { subject = "Ticket", text = "Hello" } };
        await PostAsync(campaign, $"/api/campaigns/{campaign.Slug}/mailing/test", test);
        await PostAsync(campaign, "/api/settings/tests/mail", new { to = address });
        await ActivatorUtilities
            .CreateInstance<UnknownSenderReplies>(api.Services)
            .SendAsync(address, messageId: null, Cancellation);
        var mails = api.Services.GetRequiredService<MailStore>();
        var report = $"permit-dashboard-{kind}";
        foreach (var row in (string[])[$"{report}>{address}", $"{report}>other-{kind}@example.org"])
        {
            await mails.EnqueueAsync(row, [1], DateTimeOffset.MaxValue, Cancellation);
            await mails.MarkSentAsync(row, Cancellation);
        }

        var before = await StoredData.ReadDataFolderAsync(api.DataPath);

        var selection = new { records = new[] { new { kind, id } } };
        await PostAsync(campaign, "/api/privacy/erasures", selection);
        await api.Clock.SettleAsync();
        Assert.False((bool)(await PostAsync(campaign, "/api/privacy/erasures/status", selection))["pending"]!);

        var after = await StoredData.ReadDataFolderAsync(api.DataPath);
        Assert.Multiple(() => MarkerAssert.Gone(after, person), () => MarkerAssert.HashesGone(before, after, person));
        Assert.NotNull(await mails.ReadAsync($"{report}>other-{kind}@example.org", Cancellation));
        Assert.False(await mails.EnqueueAsync($"{report}>{address}", [1], DateTimeOffset.MaxValue, Cancellation));
    }

    private static async Task<JsonNode> PostAsync(TallyCampaign campaign, string path, object body)
    {
        using var response = await campaign.StaffClient.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }

    private async Task<string> CreateRecordAsync(TallyCampaign campaign, string kind, string email)
    {
        if (kind == "attendee")
        {
            return (await TestTicket.IssueAsync(campaign, "Ada", email)).Uuid;
        }

        if (kind == "staff-account")
        {
            RoleAssignment[] roles = [new("auditor", Campaigns: [], ExpiresAt: null)];
            var account = new
            {
                email,
                name = "Ada",
                roles,
                sendEmail = true,
            };
            return (string)(await PostAsync(campaign, "/api/staff", account))["accountId"]!;
        }

        var member = await PostAsync(campaign, "/api/print/members", new { surname = "Ada", unionNumber = "1815" });
        await PostAsync(
            campaign,
            "/api/print/printers",
            new
            {
                surname = "Ada",
                number = "1815",
                language = "en",
            }
        );
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync("UPDATE print_printer SET mail = @email", new { email }, Cancellation);
        return $"{member["id"]}";
    }

    /// <summary>An API whose emails stay in the queue.</summary>
    public sealed class MailApi : SettlingApi
    {
        public MailApi()
        {
            Settings["Public:Url"] = "https://actors.example.org";
            Settings["Mail:Host"] = "127.0.0.1";
            Settings["Mail:Port"] = "1";
            Settings["Mail:From"] = "desk@example.org";
        }
    }
}
