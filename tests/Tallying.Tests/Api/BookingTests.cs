using Actors.ApiKit.Simulation;
using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

public sealed class BookingTests(SharedApiFactory api) : IAsyncLifetime
{
    private readonly string _buyerEmail = $"{Guid.NewGuid():N}@example.org";
    private readonly Guid _sam = Guid.NewGuid();
    private readonly Guid _nameless = Guid.NewGuid();
    private TallyCampaign _campaign = null!;
    private string _id = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        object[] tickets = [new { id = _sam, name = "Sam Wirt" }, new { id = _nameless }];
        var body = new
        {
            reference = "ORD7",
            buyerName = "Jo Falk",
            buyerEmail = _buyerEmail,
            tickets,
        };
        _id = (string)(await PostAsync("bookings", body, HttpStatusCode.Created))["id"]!;
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Save_NewBuyerAndAName_ChangesAllTicketsAndTransfersNone()
    {
        var tickets = new[]
        {
            new
            {
                id = _nameless,
                name = "Ali Dane",
                email = "ali@example.org",
            },
        };

        var saved = await PostAsync(
            "bookings",
            new
            {
                reference = "ord7",
                buyerName = "Jo Dane",
                tickets,
            }
        );

        Assert.Equal([_nameless, _sam], ListIds(saved["tickets"]));
        var booking = (await _campaign.GetAsync($"/certificates/{_sam}"))["booking"]!;
        Assert.Equal(("Jo Dane", _buyerEmail), ((string)booking["buyerName"]!, (string)booking["buyerEmail"]!));
    }

    [Fact]
    public async Task Save_AnotherPerson_NeedsADecisionAndIsTransferredOnce()
    {
        var unclear = await SaveTicketAsync(new { id = _sam, name = "Bo Kern" }, HttpStatusCode.Conflict);
        Assert.Equal("holder_unclear", (string?)unclear["code"]);

        var transfer = new
        {
            id = _sam,
            name = "Bo Kern",
            transfer = true,
        };
        var ids = ListIds((await SaveTicketAsync(transfer))["tickets"]);

        Assert.Equal(2, ids.Length);
        Assert.DoesNotContain(_sam, ids);
        Assert.Equal(ids, ListIds((await SaveTicketAsync(transfer))["tickets"]));
        await SaveTicketAsync(transfer with { name = "Sam Wirt" }, HttpStatusCode.Conflict);
    }

    [Theory]
    [InlineData("Jo Falk", "", false)]
    [InlineData("Jo Falk", "bo@example.org", true)]
    [InlineData("Kim Falk", "", true)]
    public async Task Transfer_OfABookedTicket_NeverAddressesItToItsFormerHolder(string from, string email, bool stays)
    {
        await SaveTicketAsync(new { id = _nameless, name = from });
        var holder = new { data = new { name = "Bo Kern" }, metadata = new { email } };

        var ticket = await PostAsync($"certificates/{_nameless}/transfer", holder, HttpStatusCode.Created);

        Assert.Equal(stays ? _buyerEmail : null, (string?)ticket["booking"]?["buyerEmail"]);
    }

    [Fact]
    public async Task Save_TransferOfTheBuyersOwnTicketWithoutAnAddress_TakesItOutOfTheBooking()
    {
        await SaveTicketAsync(new { id = _nameless, name = "Jo Falk" });

        var saved = await SaveTicketAsync(
            new
            {
                id = _nameless,
                name = "Bo Kern",
                transfer = true,
            }
        );

        Assert.Equal([_sam], ListIds(saved["tickets"]));
    }

    [Fact]
    public async Task Save_DetachedTicket_StaysValidOutsideTheBooking()
    {
        await SaveTicketAsync(new { id = _sam, detach = true });

        Assert.Equal([_nameless], ListIds((await _campaign.GetAsync($"/bookings/{_id}"))["tickets"]));
        Assert.False((bool)(await _campaign.GetAsync($"/certificates/{_sam}"))["revoked"]!);
    }

    [Fact]
    public async Task Booking_InSearchesAndExports_IsShownToStaffButNotToPhones()
    {
        foreach (var search in new[] { "ord7", _buyerEmail, "falk jo" })
        {
            Assert.Equal(2, (int)(await _campaign.GetAsync($"/certificates?search={search}"))["total"]!);
            var atDesk = (await PostAsync("desk/search", new { search }))["items"]!.AsArray();
            Assert.Equal([_id, _id], atDesk.Select(item => (string)item!["bookingId"]!));
        }

        Assert.Equal([_sam, _nameless], ListIds((await _campaign.GetAsync($"/desk/bookings/{_id}"))["items"]));
        Assert.Contains(_buyerEmail, await ExportAsync(), StringComparison.Ordinal);
        var reader = await _campaign.NewReaderAsync(new { offline_roster = true, enable_tallying = true });
        var snapshot = await DownloadedSnapshot.GetAsync(_campaign, reader);
        Assert.Equal([_id, _id], snapshot.Tickets.Values.Select(ticket => (string)ticket["booking"]!));
        Assert.DoesNotMatch("(?i)ord7|falk|example", snapshot.Text);
    }

    [Fact]
    public async Task ReaderSearch_ForABookingId_ListsItsTicketsWithoutTheBuyer()
    {
        var path = $"/pointage/search?uuid={await _campaign.NewReaderAsync(new { offline_roster = true })}";

        using var response = await _campaign.AnonymousClient.PostAsJsonAsync(path, new { search = _id }, Cancellation);

        var found = (await TallyCampaign.ReadDataAsync(response))["certificates"]!.AsArray();
        Assert.Equal([$"{_sam}", $"{_nameless}"], found.Select(ticket => (string)ticket!["certificate"]!));
        Assert.DoesNotMatch("(?i)ord7|falk|example", found.ToJsonString());
    }

    [Fact]
    public async Task Erasure_OfTheBuyer_ReachesRevokedTicketsAndKeepsTheOthersValid()
    {
        await _campaign.RevokeAsync($"{_sam}");
        var buyers = GetHandler("buyer");
        var record = Assert.Single(await buyers.FindAsync(new(_buyerEmail), Cancellation));
        Assert.Equal(2, Assert.Single((await buyers.ExportAsync(record.Id, Cancellation))!).Items.Count);

        await Poll.UntilAsync(() => buyers.EraseAsync(record.Id, Cancellation), Cancellation);

        Assert.Empty(await buyers.FindAsync(new(_buyerEmail), Cancellation));
        Assert.Equal(0, (int)(await _campaign.GetAsync("/certificates?search=falk"))["total"]!);
        Assert.Equal([_nameless], ListIds((await _campaign.GetAsync($"/bookings/{_id}"))["tickets"]));
    }

    [Theory]
    [InlineData("Jo Falk", 0)]
    [InlineData("Kim Falk", 1)]
    public async Task Erasure_OfAnAttendee_IncludesTheBuyerOnlyIfThatIsTheSamePerson(string name, int buyers)
    {
        await SaveTicketAsync(
            new
            {
                id = _nameless,
                name,
                email = _buyerEmail,
            }
        );

        await Poll.UntilAsync(() => GetHandler("attendee").EraseAsync($"{_nameless}", Cancellation), Cancellation);

        Assert.Equal(buyers, (await GetHandler("buyer").FindAsync(new(_buyerEmail), Cancellation)).Count);
    }

    private static Guid[] ListIds(JsonNode? items) => [.. items!.AsArray().Select(item => (Guid)item!["id"]!)];

    private IPersonalDataHandler GetHandler(string kind) =>
        api.Services.GetServices<IPersonalDataHandler>().Single(handler => handler.Kind == kind);

    [Fact]
    public async Task Register_WithANamelessTicket_DoesNotListItAsItsBuyer()
    {
        var file = await _campaign.StaffClient.GetByteArrayAsync(
            $"/api/campaigns/{_campaign.Slug}/register.xlsx".ToUri(),
            Cancellation
        );

        Assert.Equal(
            ["Name", "Booked by Jo Falk", "Sam Wirt", "Total"],
            Workbooks.ReadRows(file).Select(row => row[0])
        );
    }

    private Task<string> ExportAsync() =>
        _campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{_campaign.Slug}/attendance.csv?status=all".ToUri(),
            Cancellation
        );

    private Task<JsonNode> SaveTicketAsync(object ticket, HttpStatusCode status = HttpStatusCode.OK) =>
        PostAsync("bookings", new { reference = "ORD7", tickets = new[] { ticket } }, status);

    private async Task<JsonNode> PostAsync(string path, object body, HttpStatusCode status = HttpStatusCode.OK)
    {
        var uri = $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
        using var response = await _campaign.StaffClient.PostAsJsonAsync(uri, body, Cancellation);
        Assert.Equal(status, response.StatusCode);
        return await response.ReadJsonAsync();
    }
}
