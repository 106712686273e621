using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests a three-day festival whose organiser makes mistakes, starting from an empty installation.</summary>
public sealed class FestivalTests
{
    private const string Attendees = """
        Ticket #;Name;Email;Ticket type
        1;Ada Veld;ada@example.org;Wednesday
        2;Bo Kern;bo@example.org;Thursday
        3;Cy Marsh;cy@example.org;Friday
        """;

    [Fact]
    public async Task Festival_AfterAWrongImportAndNewDates_IsReadyAndItsAttendeesKnow()
    {
        await using var smtp = await MailServer.StartAsync();
        await using var api = await TestApi.StartAsync(
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=desk@example.org"
        );
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console");
        await desk.ClickAsync("New event");
        await desk.Field("Name").FillAsync("Festival");
        await desk.Field("Start time").FillAsync("14:00");
        await desk.Field("First day").FillAsync("2036-07-09");
        await desk.Field("Last day").FillAsync("2036-07-11");
        await desk.SubmitDialogAsync();

        await ImportTheWrongFileAndUndoAsync(desk);
        await ImportTheRightFilesAsync(desk);
        await ChooseDaysAsync(desk);
        await desk.OpenTabAsync("Tickets");
        await desk.ClickAsync("Send tickets");
        await desk.SubmitDialogAsync();
        await ExpectTicketsAsync(smtp, firstDay: 9);
        await Expect(desk.DetailValue("Sent")).ToHaveTextAsync("3");

        await desk.OpenTabAsync("Attendees", "Import");
        await desk.ClickAsync("Undo the last import");
        await Expect(desk.Row("Bo Kern")).ToContainTextAsync("Emailed since the import");
        await CheckAppearanceAsync(desk, "undo-too-late");

        await PostponeByAWeekAsync(desk);
        await ExpectTicketsAsync(smtp, firstDay: 16);

        await OpenAScannerAsync(desk);
        await desk.OpenTabAsync("Live");
        await Expect(desk.MainContent).ToContainTextAsync("The readiness check found no problem with 3 tickets.");
        await CheckAppearanceAsync(desk, "ready");
    }

    private static async Task ImportTheWrongFileAndUndoAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Attendees", "Import");
        await desk.ChooseFileAsync(
            "last-year.csv",
            Encoding.UTF8.GetBytes($"{Attendees}\n9;Old Guest;old@example.org;Gala")
        );
        await ImportAsync(desk);
        await Expect(desk.MainContent).ToContainTextAsync("Undo the last import");
        await desk.OpenTabAsync("Attendees");
        await Expect(desk.Row()).ToHaveCountAsync(4);
        await desk.ClickAsync("Undo the last import");
        await Expect(desk.DetailValue("Attendees to remove")).ToHaveTextAsync("4");
        await CheckAppearanceAsync(desk, "undo");
        await desk.ClickAsync("Undo the import");
        await Expect(desk.MainContent.Locator(".note", new() { HasText = "The import is undone." })).ToBeFocusedAsync();
        await desk.OpenTabAsync("Attendees");
        await Expect(desk.MainContent).ToContainTextAsync("No attendees yet.");
    }

    private static async Task ImportTheRightFilesAsync(ConsoleBrowser desk)
    {
        var early =
            Attendees.Replace("bo@", "b0@", StringComparison.Ordinal)
            + "\n4;Di Roy;di@example.org;Friday\n5;Ed Lund;ed@example.org;Friday";
        await desk.OpenTabAsync("Attendees", "Import");
        await desk.ChooseFileAsync("early.csv", Encoding.UTF8.GetBytes(early));
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("5");
        await ImportAsync(desk);

        await desk.ClickAsync("Import another file");
        await desk.ChooseFileAsync("final.csv", Encoding.UTF8.GetBytes(Attendees));
        await Expect(desk.Row("Bo Kern")).ToContainTextAsync("“b0@example.org” → “bo@example.org”");
        await desk.Field("Select Di Roy").CheckAsync();
        await CheckAppearanceAsync(desk, "preview", savesWholePage: true);
        await desk.ClickAsync("Revoke");
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("1 ticket revoked.");
        await ImportAsync(desk);

        await desk.OpenTabAsync("Attendees");
        await desk.Field("Select Di Roy").CheckAsync();
        await desk.Field("Select Ed Lund").CheckAsync();
        await desk.ClickMoreAsync("Delete", desk.MainContent.Locator(".bulk"));
        await Expect(desk.Dialog).ToContainTextAsync("Delete 2 attendees?");
        await CheckAppearanceAsync(desk, "delete");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row()).ToHaveCountAsync(3);
    }

    private static async Task ChooseDaysAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Live");
        await Expect(desk.MainContent.Locator(".readiness")).ToContainTextAsync("Friday");
        await CheckAppearanceAsync(desk, "findings");
        await desk.OpenTabAsync("Settings", "Entry rules");
        await desk.MainContent.GetByText("Start from a preset").ClickAsync();
        await desk.ClickAsync(
            "Preview",
            desk.MainContent.Locator(".presets .card", new() { HasText = "Several days" })
        );
        await Expect(desk.Dialog.Locator(".type-days bdi")).ToHaveTextAsync(["Wednesday", "Thursday", "Friday"]);
        await Expect(desk.Dialog.Locator(".type-days :checked")).ToHaveCountAsync(3);
        await CheckAppearanceAsync(desk, "days");
        await desk.SubmitDialogAsync();
    }

    private static async Task PostponeByAWeekAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Settings");
        await desk.Field("First day").FillAsync("2036-07-16");
        await desk.Field("Last day").FillAsync("2036-07-18");
        await desk.ClickAsync("Save");
        await Expect(desk.Field("Move the ticket types")).ToBeCheckedAsync();
        await Expect(desk.Field("Tell the attendees")).ToBeCheckedAsync();
        await CheckAppearanceAsync(desk, "move");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("The new dates are applied.");
        await CheckAppearanceAsync(desk, "moved");
    }

    private static async Task OpenAScannerAsync(ConsoleBrowser desk)
    {
        await desk.OpenTabAsync("Scanners");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Main gate");
        await desk.SubmitDialogAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var door = new ReaderPage(phone);
        await door.OpenAsync(new Uri(await desk.Dialog.Locator("code").InnerTextAsync()));
        await door.WaitUntilSynchronisedAsync();
        await desk.ClickAsync("Close");
    }

    /// <summary>Expects an email for each attendee, with the day of their own ticket.</summary>
    private static async Task ExpectTicketsAsync(MailServer smtp, int firstDay)
    {
        var days = new Dictionary<string, int>
        {
            ["ada@example.org"] = firstDay,
            ["bo@example.org"] = firstDay + 1,
            ["cy@example.org"] = firstDay + 2,
        };
        while (days.Count > 0)
        {
            var mail = await smtp.WaitForNextMailAsync();
            Assert.True(days.Remove((string)mail["to"]![0]!, out var day));
            Assert.Matches($@"\b{day}\sJul", (string)mail["text"]!);
        }
    }

    private static async Task ImportAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        await Expect(desk.MainContent).ToContainTextAsync("The import is finished.");
    }

    private static Task CheckAppearanceAsync(ConsoleBrowser desk, string name, bool savesWholePage = false) =>
        desk.Page.AssertAccessibleAndResponsiveAsync($"festival-{name}", savesWholePage);
}
