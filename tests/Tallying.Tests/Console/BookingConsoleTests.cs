namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class BookingConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Booking_WithoutNames_NamesOneTicketAfterTheBuyer()
    {
        await host.PutAsync("/api/campaigns/unnamed-group", new { name = "Unnamed group" });
        await using var list = await host.OpenPageAsync("/console/campaigns/unnamed-group/people");
        await list.ClickAsync("Add booking");
        await list.FillAsync("Buyer’s name", "Bargara Scouts");
        await list.FillAsync("Number of tickets", "2");

        await list.SubmitAsync();

        var tickets = await host
            .Factory.Services.GetRequiredService<TicketStore>()
            .ListAsync("unnamed-group", since: null, TestContext.Current.CancellationToken);
        Assert.Equal(
            ["", "Bargara Scouts"],
            tickets.Select(ticket => ticket.NameOrEmpty).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("buyer-keeps", "", true)]
    [InlineData("buyer-has-none", "sam@example.org", false)]
    public async Task EditBooking_WithAnotherBuyer_SaysWhatTheFormerOneKeeps(string slug, string ownEmail, bool warns)
    {
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug });
        await using var page = await host.OpenPageAsync($"/console/campaigns/{slug}/people");
        await page.ClickAsync("Add booking");
        await page.FillAsync("Buyer’s email", "jo@example.org");
        await page.FillAsync("Number of tickets", "1");
        await page.FillAsync("Name on ticket 1", "Sam Wirt");
        await page.FillAsync("Email for ticket 1", ownEmail);
        await page.SubmitAsync();
        await page.WaitUntilAsync(() => page.ShowsText("Edit booking"));
        await page.ClickAsync("Edit booking");
        Assert.False(page.ShowsText("keep working"));

        await page.FillAsync("Buyer’s email", "bo@example.org");

        Assert.Equal(warns, page.ShowsText("sent to jo@example.org keep working"));
    }

    [Fact]
    public async Task Booking_JoinedByABlockedTicket_GetsAnAnswerForEachTicketAtTheDesk()
    {
        var campaign = await SampleCampaign.CreateAsync(host, "booking");
        await using var list = await host.OpenPageAsync("/console/campaigns/booking/people");
        await list.ClickAsync("Add booking");
        await list.FillAsync("Buyer’s name", "Jo Falk");
        await list.FillAsync("Booking reference", "ORD7");
        await list.FillAsync("Number of tickets", "2");
        await list.FillAsync("Name on ticket 1", "Sam Wirt");
        await list.SubmitAsync();

        await using var ada = await host.OpenPageAsync($"/console/campaigns/booking/people/{campaign.CertificateId}");
        await ada.ClickAsync("Add to a booking");
        await ada.FillAsync("Booking reference", "ORD7");
        await ada.FillAsync("Buyer’s name", "Bo Kern");
        await ada.SubmitExpectingErrorAsync("Another booking has this reference");
        await ada.FillAsync("Buyer’s name", "");
        await ada.SubmitAsync();
        await ada.WaitUntilAsync(() => ada.ShowsText("Jo Falk"));

        await using var desk = await host.OpenPageAsync("/console/desk/booking");
        await desk.FillAsync("Name, email or ticket number", "wirt");
        await desk.SubmitAsync();
        await desk.ClickAsync("Check in others of this booking (2)");
        desk.ShouldShow("Sam Wirt is not checked in yet.");
        await ada.ClickAndConfirmAsync("Block", "Block the ticket of Ada Lovelace?");
        await desk.SubmitAsync();

        desk.ShouldShow("Ada Lovelace · Ticket blocked");
        desk.ShouldShow("Jo Falk · Checked in");
        desk.ShouldShow("Check in others of this booking (1)");
        await desk.SubmitAsync();
        desk.ShouldShow("Check in others of this booking (1)");
    }
}
