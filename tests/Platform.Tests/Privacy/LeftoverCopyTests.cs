namespace Actors.Platform.Tests.Privacy;

/// <summary>
/// Tests that a person whose record was deleted or overwritten can still be found, exported and erased, without
/// touching the record of another person.
/// </summary>
public sealed class LeftoverCopyTests(MailErasureTests.MailApi api)
    : IClassFixture<MailErasureTests.MailApi>,
        IAsyncLifetime
{
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_campaign.Slug}";

    public async ValueTask InitializeAsync() => _campaign = await api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("zqvleaver@example.org", "zqvleaver@example.org")]
    [InlineData("zqvaccent@müller.example", "ZQVaccent@müller.example")]
    public async Task WaitingList_AfterLeavingIt_TheEmailsAreFoundAndErased(string address, string term)
    {
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(_campaign.Slug);
        await _campaign.NewCertificateAsync(new { data = new { name = "Ada" } });
        await grain.SaveSettingsAsync(new(IsPublished: true, Limit: 1), "https://town.example");
        var form = new SubmitSignUp(Guid.NewGuid(), "Lea", address, null, 1, [], "caller", "en");
        await grain.SubmitAsync(form);
        Assert.Equal(ConfirmSignUpStatus.Waiting, await grain.ConfirmAsync(form.Id));
        Assert.True(await grain.WithdrawAsync(form.Id));

        await AssertErasableAsync(term, marker: address.Split('@')[0], "email");
    }

    [Theory]
    [InlineData("zqvnamed", "Zqvnamed Falk")]
    [InlineData("zqvmailed", "zqvmailed@example.org")]
    public async Task Buyer_ReplacedByAnImport_IsARecordOfItsOwn(string marker, string term)
    {
        const string Header = "Ticket #;Name;Order number;Buyer name;Buyer email\n";
        await ImportAsync($"{Route}/import", $"{Header}1;Sam Wirt;A7;{marker} Falk;{marker}@example.org");
        await PostAsync($"{Route}/mailing", new { subject = "Ticket", text = "Hello" });
        await ImportAsync($"{Route}/import", $"{Header}1;Sam Wirt;A7;Kim Roy;kim@example.org");

        await AssertErasableAsync(term, marker, "buyer");

        var sam = Assert.Single((await _campaign.GetAsync("/certificates?search=wirt"))["items"]!.AsArray())!;
        Assert.Equal(
            "Kim Roy",
            (string?)(await _campaign.GetAsync($"/certificates/{sam["id"]}"))["booking"]!["buyerName"]
        );
    }

    [Fact]
    public async Task Buyer_ReplacedByHand_TheEmailsToTheFormerAddressAreFoundAndErased()
    {
        var tickets = new[] { new { id = Guid.NewGuid(), name = "Sam Wirt" } };
        var booking = new
        {
            reference = "B8",
            buyerEmail = "zqvformer@example.org",
            tickets,
            send = true,
        };
        await PostAsync($"{Route}/bookings", booking);
        await _campaign.PutAsync(
            $"/messages/{Guid.NewGuid()}",
            new { message = new { subject = "News", text = "Hi" } }
        );
        await PostAsync($"{Route}/bookings", booking with { buyerEmail = "kim@example.org", send = false });

        await AssertErasableAsync(booking.buyerEmail, "zqvformer", "email");

        Assert.False((bool)(await _campaign.GetAsync($"/certificates/{tickets[0].id}"))["revoked"]!);
    }

    [Fact]
    public async Task Permit_RenamedByAnImport_IsFoundByItsFormerSurname()
    {
        const string Header = "Permit number,Last name,DOB,Valid from,Expiry date\n";
        await ImportAsync("/api/permits/import", $"{Header}720011,Zqvmaiden,1965-02-03,2020-01-31,2098-01-31");
        await ImportAsync("/api/permits/import", $"{Header}720011,Married,1965-02-03,2020-01-31,2098-01-31");

        await AssertErasableAsync("zqvmaiden", "zqvmaiden", "dossier");
    }

    [Fact]
    public async Task PrinterAddress_ThatWasNeverConfirmed_IsFoundAndErased()
    {
        const string Address = "zqvstranger@example.org";
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                """
                INSERT INTO print_mail_code (printer, member, address, recipient, caller, code, attempts, created_at)
                VALUES ('printer', 1, @Address, @Address, '', '123456', 0, @now)
                """,
                new { Address, now = api.Clock.GetUtcNow() },
                Cancellation
            );

        await AssertErasableAsync(Address, "zqvstranger", "email");
    }

    /// <summary>Does what a clerk does: searches, exports what is found, and erases it.</summary>
    private async Task AssertErasableAsync(string term, string marker, string expectedKind)
    {
        var found = await PostAsync("/api/privacy/search", new { term });
        var records = (
            from matches in found["groups"]!.AsArray()
            from match in matches!["records"]!.AsArray()
            select new { kind = (string)matches!["kind"]!, id = (string)match!["id"]! }
        ).ToList();
        Assert.Contains(records, record => record.kind == expectedKind);
        Assert.DoesNotContain(records, record => record.kind == "attendee");
        var export = await PostAsync("/api/privacy/export", new { records });
        Assert.Contains(marker, export.ToJsonString(), StringComparison.OrdinalIgnoreCase);

        await PostAsync("/api/privacy/erasures", new { records });
        await api.Clock.SettleAsync();
        Assert.False((bool)(await PostAsync("/api/privacy/erasures/status", new { records }))["pending"]!);

        MarkerAssert.Gone(await StoredData.ReadDataFolderAsync(api.DataPath), new MarkedPerson(marker));
    }

    private async Task ImportAsync(string path, string rows)
    {
        using var file = new StringContent(rows, Encoding.UTF8, "text/csv");
        using var response = await _campaign.StaffClient.PostAsync(
            $"{path}?suggestions=true".ToUri(),
            file,
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(path, body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
