using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests what staff and a supervisor's reader can do about individual tickets.</summary>
public sealed class SupervisorTests
{
    private const string Note = "Check the student card";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TicketChanges_ApplyAtOnce_AndARefusalCanBeOverriddenAndVoided()
    {
        var api = await SharedServer.GetAsync();
        var slug = TestApi.NewCampaignSlug();
        using var campaign = await api.CreateCampaignAsync(slug);
        var (adaId, ada) = await campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (graceId, _) = await campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        var now = TimeProvider.System.GetUtcNow();
        var expired = await campaign.SetValidityEndAsync(graceId, "Grace Hopper", now.AddDays(-1), Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var door = new ReaderPage(phone);
        await door.OpenAsync(await campaign.AddReaderAsync("Marie", Cancellation, isSupervisor: true));
        await door.WaitUntilSynchronisedAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(
            api.BaseAddress,
            $"/console/campaigns/{slug}/people/{adaId}"
        );

        // An extended ticket gets in with its old QR code.
        await door.ScanAndExpectRefusalAsync(expired, "Ticket expired", "answer-expired");
        await campaign.SetValidityEndAsync(graceId, "Grace Hopper", now.AddDays(1), Cancellation);
        await door.ScanAsync(expired, "admitted");

        await desk.ClickMoreAsync("Block");
        await desk.SubmitDialogAsync();
        await door.ScanAndExpectRefusalAsync(ada, "Ticket blocked", "answer-blocked");
        await desk.ClickAsync("Unblock");
        await Expect(desk.StatusNotice).ToContainTextAsync("Ticket unblocked");

        // The door first turns the attendee away because of the note, then confirms it.
        await desk.ClickMoreAsync("Note for the door");
        await desk.Field("Note for the door").FillAsync(Note);
        await desk.SubmitDialogAsync();
        await door.ScanWithHandScannerAsync(ada);
        await door.ExpectResultAsync("note");
        await door.ExpectTextAsync("#answer-ticket-note", Note);
        await Expect(phone.Page.Locator("#answer-body")).ToBeFocusedAsync();
        await phone.Page.AssertAccessibleAndResponsiveAsync("answer-note");
        await phone.Page.Locator("#answer-decline").ClickAsync();
        await door.ExpectTextAsync("#answer-reason", "Turned away");
        await door.SaveScreenshotAsync("answer-declined");
        await door.DismissResultAsync();
        await door.ScanWithHandScannerAsync(ada);
        await door.ExpectResultAsync("note");
        await ConfirmNoteAsync("answer-note-confirmed");

        // An override does not replace the confirmation of the note.
        await door.ScanWithHandScannerAsync(ada);
        await door.ExpectResultAsync("duplicate");
        await phone.Page.AssertAccessibleAndResponsiveAsync("answer-override");
        await phone.Page.Locator("#answer-override").ClickAsync();
        await door.ExpectResultAsync("note");
        await ConfirmNoteAsync("answer-overridden");
        await door.ExpectTextAsync("#answer-reason", "Let in by a supervisor");
        await Expect(desk.HistoryEntry("overridden: Already checked in")).ToContainTextAsync("Marie");
        await Expect(desk.HistoryEntry("Refused: Turned away at the door")).ToBeVisibleAsync();
        await Expect(desk.HistoryEntry("Refused: Ticket blocked")).ToBeVisibleAsync();

        await ExpectAdmissionCheckAsync(desk, "Would be refused", "by Marie");
        await desk.ClickAsync("Scanners");
        await desk.ClickAsync("Marie", desk.Row("Marie"));
        await desk.ClickMoreAsync("Void scans");
        // An ended reader's requests would count towards the shared API's rate limit.
        await desk.Field("Also close this scanner").UncheckAsync();
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("3 scans were voided");
        await ExpectAdmissionCheckAsync(desk, "Would get in", Note);

        async Task ConfirmNoteAsync(string screenshotName)
        {
            await phone.Page.Locator("#answer-confirm").ClickAsync();
            await door.ExpectResultAsync("admitted");
            await door.SaveScreenshotAsync(screenshotName);
            await phone.Page.Keyboard.PressAsync("Escape");
            await Expect(door.ScanResult).Not.ToBeVisibleAsync();
        }
    }

    private static async Task ExpectAdmissionCheckAsync(ConsoleBrowser desk, string verdict, string explanation)
    {
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.Field("Attendee’s name or ticket code").FillAsync("Lovelace");
        await desk.ClickAsync("Test the ticket");
        await Expect(desk.MainContent.Locator(".note").Filter(new() { HasText = verdict }))
            .ToContainTextAsync(explanation);
    }
}
