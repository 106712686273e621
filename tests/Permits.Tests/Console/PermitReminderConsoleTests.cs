namespace Actors.Permits.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PermitReminderConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Clerk_ImportsAddresses_FollowsTheNoticeOnHome_AndSwitchesRemindersOn()
    {
        var ends = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime).AddDays(10);
        var file = $"""
            Permit no,Name,Email,Start date,Expiry date,Language
            740001,Quill,quill@example.org,2020-01-01,{ends:O},Deutsch
            740002,Rudge,none,2020-01-01,{ends:O}
            """;
        await using var import = await host.OpenPageAsync("/console/permits/import");
        await import.ChooseFileAsync("parking.csv", Encoding.UTF8.GetBytes(file));
        import.ShouldHaveRow("Rudge", "The email address is not valid");
        await import.SubmitAsync();

        await using var page = await host.OpenPageAsync("/console");
        page.ShouldShow("permits expire soon");
        await page.ClickAsync("View the permits");
        await page.ClickAsync("Set up reminders");
        await page.SetCheckboxAsync("Remind holders by email");
        page.ShouldShow("1 holder will be emailed");
        await page.SubmitAsync();
        page.ShouldHaveRow("Quill", "Planned for");
        page.ShouldHaveRow("Rudge", "No email address");

        await host.PostAsync("/api/schedules/reminders/run", new { });
        await host.AdminClient.GetUntilAsync("/api/permits/manual_740001", permit =>
            (string?)permit["reminder"]!["state"] == "queued"
        );
        await page.ClickAsync("Quill");
        page.ShouldShow("quill@example.org");
        Assert.Equal("de", (string?)(await host.GetAsync("/api/permits/manual_740001"))["locale"]);
        page.ShouldShow("Waiting to be sent");

        var off = await host.PutAsync("/api/permits/reminders", new { isEnabled = false });
        Assert.Equal(1, (int)off["due"]!);
        await import.ClickAndConfirmAsync("Undo the import", "2 permits");
        Assert.Equal(0, (int)(await host.GetAsync("/api/permits/reminders"))["due"]!);
    }
}
