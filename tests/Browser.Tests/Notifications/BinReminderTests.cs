using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Notifications;

/// <summary>A clerk schedules a year of weekly bin reminders for three districts.</summary>
public sealed class BinReminderTests
{
    private const string Title = "Black bin tomorrow";

    private readonly DateTimeOffset _first = TimeProvider.System.GetUtcNow().AddDays(3);

    [Fact]
    public async Task Clerk_WithThreeForms_SchedulesAYear_AndThenHandlesItsExceptions()
    {
        await using var portal = await Portal.StartAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(portal.Api.BaseAddress, "/console/notifications/topics");
        foreach (var district in (string[])["Centre", "North", "South"])
        {
            await desk.ClickAsync("New topic");
            await desk.Page.Locator("dialog input[name=Name]").FillAsync(district);
            await desk.SubmitDialogAsync();
        }

        await desk.ClickAsync("Write a notification");
        await desk.Field("Title").FillAsync(Title);
        await desk.Field("Repeat this message").CheckAsync();
        await desk.Field("Send at").FillAsync("18:00");
        await ChooseAsync(desk, "Centre", firstDay: 0);
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-write");
        await desk.ClickAsync("Schedule");
        foreach (var (district, firstDay) in new[] { ("North", 1), ("South", 2) })
        {
            await desk.ClickAsync(Title, desk.Row().First);
            await desk.ClickAsync("Write a copy");
            await ChooseAsync(desk, district, firstDay);
            await desk.ClickAsync("Schedule");
        }

        await Expect(desk.Row().First).ToContainTextAsync("South");
        await WaitForUpcomingAsync(portal, 156);

        // A holiday cancels one collection and delays another.
        await desk.ClickAsync("Skip this date", desk.Row().First);
        await Expect(desk.Row().First).ToContainTextAsync("Skipped");
        await desk.ClickAsync(Title, desk.Row().Nth(1));
        await desk.ClickAsync("Edit");
        await desk.Field("Scheduled time").FillAsync($"{FormatDay(10)}T18:00");
        await Expect(desk.Field("Relevant until")).ToHaveValueAsync($"{FormatDay(11)}T00:00");
        await desk.Field("Title").FillAsync("Black bin a day later");
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-edit");
        await desk.SubmitDialogAsync();
        await Expect(desk.PageHeading).ToHaveTextAsync("Black bin a day later");
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-date");
        await desk.ClickAsync("Upcoming");
        await Expect(desk.Row("a day later")).ToHaveCountAsync(1);
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-upcoming");
        await desk.ClickAsync("Restore this date");
        await Expect(desk.Row("Skipped")).ToHaveCountAsync(0);

        await ExtendInFrenchAsync(portal);

        // The centre changes its bins after a week, and its collections end after two more.
        await desk.ClickAsync(Title, desk.Row("Centre").Nth(1));
        await desk.ClickAsync("Edit");
        await desk.Field("Dates to change").SelectOptionAsync("This date and all following");
        await desk.Field("Title").FillAsync("Grey bin tomorrow");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("View the dates");
        await desk.ClickAsync("Grey bin tomorrow", desk.Row().Nth(3));
        await desk.ClickAsync("End the series");
        await Expect(desk.Dialog).ToContainTextAsync("49 dates will be deleted.");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row("Centre")).ToContainTextAsync(["Black", "Grey", "Grey"]);

        await desk.ClickAsync("Public topics");
        await desk.ClickAsync("North");
        await desk.ClickAsync("Remove");
        await Expect(desk.Dialog).ToContainTextAsync($"{Title} · 52 dates");
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-remove-topic");
        await desk.SubmitDialogAsync();
        await WaitForUpcomingAsync(portal, 3 + 54);
    }

    private static async Task WaitForUpcomingAsync(Portal portal, int count) =>
        await portal.PollUntilAsync("/api/push/upcoming", page => (int)page["total"]! == count);

    /// <summary>Rewords the south's reminders, except the delayed one, and adds two weeks.</summary>
    private async Task ExtendInFrenchAsync(Portal portal)
    {
        await using var desk = await ConsoleBrowser.OpenAsync(
            portal.Api.BaseAddress,
            "/console/notifications/upcoming",
            locale: "fr-FR"
        );
        await desk.ClickAsync(Title, desk.Row("South").First);
        await desk.ClickAsync("Modifier");
        await desk.Dialog.Locator("select").First.SelectOptionAsync("following");
        await desk.Field("Titre").FillAsync("Bac noir demain");
        await Expect(desk.Dialog).ToContainTextAsync("modifiée séparément");
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-following-fr");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Prolonger la série");
        await desk.Field("Dernier jour").FillAsync(FormatDay(377));
        await Expect(desk.MainContent).ToContainTextAsync("2 jours");
        await desk.MainContent.Locator("[type=checkbox][required]").CheckAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("bins-extend-fr");
        await desk.ClickAsync("Programmer");
        await Expect(desk.Row().Nth(1)).ToContainTextAsync("a day later");
        await WaitForUpcomingAsync(portal, 156 + 2);
    }

    private string FormatDay(int day) => _first.AddDays(day).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private async Task ChooseAsync(ConsoleBrowser desk, string district, int firstDay)
    {
        await desk.Field("To").SelectOptionAsync($"Topic {district}");
        await desk.Field("First day").FillAsync(FormatDay(firstDay));
        await desk.Field("Last day").FillAsync(FormatDay(363));
        await Expect(desk.MainContent).ToContainTextAsync("52 days");
        await desk.Field($"Send to all subscribers of {district}").CheckAsync();
    }
}
