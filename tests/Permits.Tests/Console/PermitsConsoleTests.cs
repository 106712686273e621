using Actors.Api.Permits;

namespace Actors.Permits.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PermitsConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Staff_CanMarkAnAlertHandledAddACommentAndSnoozeIt()
    {
        var key = await CreateDossierWithAlertAsync(378401);
        await using var page = await host.OpenPageAsync("/console/permits/alerts");

        await page.ClickAsync("Mark as handled", within: key);
        await page.ClickAsync("Comment", within: key);
        await page.FillAsync("Internal comment", new string('x', PermitAlertService.MaxCommentLength + 1));
        await page.SubmitExpectingErrorAsync("“Internal comment” is too long.");
        await page.FillAsync("Internal comment", "Seen on <b>Monday</b>");
        await page.SubmitAsync();
        page.ShouldHaveRow(key, "Seen on <b>Monday</b>", "Mark as unhandled");
        var alert = Assert.Single(await host.ListItemsAsync($"/api/alerts?search={key}"));
        Assert.Equal(("admin", "Seen on <b>Monday</b>"), ((string?)alert["handledBy"], (string?)alert["comment"]));

        await page.ClickAsync("Snooze", within: key);
        await page.SubmitAsync();
        page.ShouldHaveNoRow(key);
        await page.SetCheckboxAsync("Include snoozed (1)");
        await page.ClickAsync("Unsnooze", within: key);
        page.ShouldShow("Include snoozed (0)");
    }

    [Fact]
    public async Task RunSchedule_ThatDeletesPermits_AsksForConfirmation()
    {
        await using var page = await host.OpenPageAsync("/console/permits/schedules");

        await page.ClickAndConfirmAsync(
            "Run now",
            "Delete expired permits from the public check now?",
            within: "Expired permit removal"
        );

        await page.RefreshUntilAsync(() =>
            page.GetTexts("[aria-label='Expired permit removal'] details dd")
                .Any(run => run.StartsWith("Succeeded", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData(PermitJobs.MailDashboardJob, "Weekly email", "Nothing was sent, because no recipient is set")]
    [InlineData(PermitJobs.RemindHoldersJob, "Email reminders", "because reminders are switched off.")]
    [InlineData(PermitJobs.FetchDossiersJob, "Dossier import", "because no dossier source is connected.")]
    public async Task Schedule_ThatCannotDoItsWork_SaysWhyAndClaimsNoSuccess(string job, string name, string reason)
    {
        await using var page = await host.OpenPageAsync("/console/permits/schedules");
        var lastSuccess = await GetLastSuccessAsync();

        await host.PostAsync($"/api/schedules/{job}/run", new { });
        await page.RefreshUntilAsync(() =>
            page.GetTexts($"[aria-label='{name}'] dd") is [not "Running now", _, not "Running", ..]
        );

        var note = Assert.Single(page.GetTexts($"[aria-label='{name}'] .note"));
        Assert.Contains(reason, note, StringComparison.Ordinal);
        Assert.Equal(lastSuccess, await GetLastSuccessAsync());

        async Task<string?> GetLastSuccessAsync()
        {
            var schedules = await host.ListItemsAsync("/api/schedules");
            return (string?)schedules.Single(schedule => (string?)schedule["id"] == job)["lastSuccess"];
        }
    }

    [Fact]
    public async Task Pages_ForAReadOnlyUser_OfferNoActions()
    {
        var key = await CreateDossierWithAlertAsync(378402);
        await using var page = await host.OpenPageAsync(
            "/console/permits/alerts",
            user: await host.SignInWithScopesAsync(PermitScopes.Read)
        );

        page.ShouldHaveRow(key, "First day missing");
        Assert.Empty(page.GetTexts("tbody button"));
        await page.ClickAsync("Options");
        await page.ClickAsync("Schedules");
        page.ShouldShow("Monthly reports");
        Assert.Empty(page.GetTexts("main button"));
    }

    private async Task<string> CreateDossierWithAlertAsync(int number)
    {
        var dossier = new SampleDossier().WithNumber(number).WithDates(starts: null, new DateOnly(2026, 7, 14));
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        await host.AdminClient.GetUntilAsync($"/api/alerts?search={dossier.Key}", alerts => (int?)alerts["total"] == 1);
        return dossier.Key;
    }
}
