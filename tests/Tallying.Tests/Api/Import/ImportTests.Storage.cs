using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

// Imports that depend on what a scan or an erasure has stored.
public sealed partial class ImportTests
{
    private const string StaffHeader = "Staff no;Name;Email;Ticket type\n";

    [Fact]
    public async Task Import_RowOfAnErasedAttendee_IsRejectedUntilAddedByHand()
    {
        const string Rows = "Name;Email\nZoé Roy;zoe@example.org";
        await ImportAsync(Rows);
        var id = Assert.Single(await ListAttendeesAsync()).Id;
        await api
            .Services.GetRequiredService<CertificateEraser>()
            .EraseAsync(_campaign.Slug, id, revoke: true, TestContext.Current.CancellationToken);

        Assert.Contains("line 2 certificate_erased", await ImportAsync(Rows), StringComparison.Ordinal);

        await _campaign.NewCertificateAsync(
            new { data = new { name = "Zoé Roy" }, metadata = new { email = "zoe@example.org" } }
        );
        Assert.DoesNotContain("certificate_erased", await ImportAsync(Rows), StringComparison.Ordinal);
        Assert.NotEqual(id, Assert.Single(await ListAttendeesAsync(), holder => !holder.Erased).Id);
    }

    [Theory]
    [InlineData("Name;Email\nZoé Roy;zoe@example.org")]
    [InlineData("Name;Barcode\nZoé Roy;qqndgffgyw4tdgcacx6bb3bgemq69cxj")]
    public async Task Import_RowOfALapsedMember_CreatesOneNewTicket(string rows)
    {
        await ImportAsync(rows);
        var lapsed = Assert.Single(await ListAttendeesAsync());
        await api
            .Services.GetRequiredService<CertificateEraser>()
            .EraseAsync(_campaign.Slug, lapsed.Id, revoke: false, TestContext.Current.CancellationToken);

        await ImportAsync(rows);
        await ImportAsync(rows);

        var renewed = Assert.Single(await ListAttendeesAsync(), holder => !holder.Erased);
        Assert.NotEqual(lapsed.Id, renewed.Id);
        Assert.Equal(lapsed.Barcodes?.Length, renewed.Barcodes?.Length);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Reimport_WithALowerQuantity_KeepsTheUsedTicket(int index)
    {
        await ImportAsync("Name;Qty\nAda;3");
        var used = (await ListAttendeesAsync())[index].Id;
        var checkIn = $"/api/campaigns/{_campaign.Slug}/certificates/{used}/check-in".ToUri();
        using var response = await _campaign.StaffClient.PostAsJsonAsync(checkIn, new { }, Cancellation);
        response.EnsureSuccessStatusCode();

        await ImportAsync("Name;Qty\nAda;1");
        await ImportAsync("Name;Qty\nAda;1");

        Assert.Equal(used, Assert.Single(await ListAttendeesAsync(), ticket => !ticket.Blocked).Id);
        Assert.Contains("unblocked", await ImportAsync("Name;Qty\nAda;2"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("00107;Thomas Green;tom@example.org;Hall")]
    [InlineData("107;Tom Hart;;Hall")]
    [InlineData("00107;Tom Green;green@example.org;Hall")]
    public async Task Reimport_OfAChangedAndThenErasedAttendee_IsRefused(string row)
    {
        await ImportAsync(StaffHeader + "00107;Tom Green;tom@example.org;Hall", "keep=1");
        await ImportAsync(StaffHeader + row);
        var eraser = api.Services.GetRequiredService<CertificateEraser>();
        await eraser.EraseAsync(_campaign.Slug, Assert.Single(await ListTicketIdsAsync()), revoke: true, Cancellation);

        Assert.Contains("certificate_erased", await ImportAsync(StaffHeader + row), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Erasure_OfAnImportedBuyer_CoversTheUndoJournalAndSurvivesTheNextImport()
    {
        const string First = "Order code,Name,Buyer email\nA1,,erased.buyer@example.org";
        var second = First.Replace(",,", ",Sam Wirt,", StringComparison.Ordinal);
        await ImportAsync(First);
        await ImportAsync(second);
        var handlers = api.Services.GetServices<IPersonalDataHandler>().ToDictionary(handler => handler.Kind);
        var query = new PersonQuery("erased.buyer@example.org");
        var buyer = Assert.Single(await handlers["buyer"].FindAsync(query, Cancellation));

        await Poll.UntilAsync(() => handlers["buyer"].EraseAsync(buyer.Id, Cancellation), Cancellation);

        Assert.Empty(await handlers["attendee"].FindAsync(query, Cancellation));
        await ImportAsync(second);
        Assert.Equal("", Assert.Single(await ListAttendeesAsync()).Recipient);
    }

    private async Task<Guid[]> ListTicketIdsAsync() =>
        [.. (await ListAttendeesAsync()).Select(ticket => ticket.Id).Order()];
}
