using Actors.Api.Permits;

namespace Actors.Permits.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class InstructorConsoleTests(ConsoleHost host)
{
    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    [Fact]
    public async Task Alerts_Mine_ShowsNamesAndAges_LongestWaitFirst()
    {
        const string Address = "mine@dreets.gouv.fr";
        await PutAsync(Create(610_001, "received", days: 10).WithName("Nia", "Recent").WithInstructors(Address));
        await PutAsync(Create(610_002, "initiated", days: 40).WithName("Omar", "Oldest").WithInstructors(Address));
        await PutAsync(Create(610_003, "received", days: 90));
        var key = await host.PostAsync("/api/tokens", new { name = Address, scopes = (string[])[PermitScopes.Read] });
        await using var page = await host.OpenPageAsync(
            "/console/permits/alerts",
            user: await host.SignInAsync((string)key["token"]!)
        );

        await page.SetCheckboxAsync("Mine");

        Assert.Equal(["123-610002", "123-610001"], page.GetTexts("tbody a"));
        page.ShouldHaveRow("Omar Oldest", "40 days");
    }

    [Fact]
    public async Task Alerts_MineWithoutAnAddress_SaysWhyNoneAreShown()
    {
        await using var page = await host.OpenPageAsync("/console/permits/alerts?mine=true");

        page.ShouldShow("Your sign-in has no email address");
    }

    [Fact]
    public async Task Alerts_OpenedFromAFigure_AreTheDepartmentsOpenOnes_EvenIfHandledOrSnoozed()
    {
        foreach (var number in new[] { 610_051, 610_052 })
        {
            var dossier = Create(number, "received", days: 10);
            dossier.Json["metadata"]!["group"]!["id"] = "2B";
            await PutAsync(dossier);
        }

        await PutAsync(Create(610_053, "received", days: 10));
        await using var page = await host.OpenPageAsync("/console/permits/alerts?status=open&snoozed=true&group=2B");

        await page.ClickAsync("Mark as handled", within: "123-610051");
        await page.ClickAsync("Snooze", within: "123-610052");
        await page.SubmitAsync();

        page.ShouldShow("Include snoozed (1)");
        Assert.Equal(["123-610051", "123-610052"], page.GetTexts("tbody a").Order(StringComparer.Ordinal));

        // Another test on this host counts the snoozed alerts of all departments.
        await page.ClickAsync("Unsnooze", within: "123-610052");
    }

    [Theory]
    [InlineData("alerts")]
    [InlineData("dossiers")]
    public async Task List_OfADepartmentWithoutDossiers_DoesNotShowTheOthers(string list)
    {
        await PutAsync(Create(610_061, "received", days: 10));

        await using var page = await host.OpenPageAsync($"/console/permits/{list}?group=gone");

        page.ShouldShow($"No {list} match these filters.");
    }

    [Fact]
    public async Task PermitSearch_ForARefusedApplicant_LeadsToTheDossier_WithoutTheNameInTheAddress()
    {
        await PutAsync(Create(610_011, "refused", days: 1).WithName("Zoé", "Quenneville"));
        await PutAsync(Create(610_012, "refused", days: 1));
        await using var page = await host.OpenPageAsync("/console/permits");
        await page.FillAsync("Search", "quenneville");
        await page.WaitUntilAsync(() => page.ShowsText("1 dossier matches"));

        await page.ClickAsync("Search the dossiers");

        Assert.Equal(["123-610011"], page.GetTexts("tbody a"));
        page.ShouldHaveRow("Zoé Quenneville", "Refused");
        Assert.DoesNotContain("quenneville", page.Navigation.Uri, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Dossiers_OpenedFromAFigure_ShowAndClearItsFilters()
    {
        var dossier = new SampleDossier().WithNumber(610_021);
        dossier.Json["metadata"]!["group"]!["id"] = "2A";
        await PutAsync(dossier);
        await using var page = await host.OpenPageAsync(
            "/console/permits/dossiers?group=2A&show=pending&on=2026-01-05"
        );
        page.ShouldHaveRow("123-610021", "Accepted", "5 days");
        page.ShouldShow("were pending at the end of");

        await page.FillAsync("Still pending on", "2026-01-06");
        page.ShouldShow("No dossiers match these filters.");

        await page.ClickAsync("Clear the filters");
        Assert.Equal("/console/permits/dossiers", page.FilteredAddress);
    }

    [Fact]
    public async Task Dossiers_ToCorrect_ListReversedDates()
    {
        await PutAsync(new SampleDossier().WithNumber(610_031).WithDates(new(2026, 3, 1), new(2026, 2, 1)));

        await using var page = await host.OpenPageAsync("/console/permits/dossiers?toCorrect=true");

        await page.WaitUntilAsync(() => page.ShowsText("123-610031"));
        page.ShouldHaveRow("123-610031", "The last day is before the first day");
    }

    [Fact]
    public async Task MorningEmail_SwitchedOnAndOff_SaysWhoGetsIt_AndIsScheduledOnlyWhileOn()
    {
        await PutAsync(Create(610_041, "received", days: 10).WithInstructors("a@dreets.gouv.fr", "b@example.org"));
        await using var page = await host.OpenPageAsync("/console/permits/options");

        foreach (var isOn in new[] { true, false })
        {
            await page.ClickAsync("Set up the morning email");
            await page.SetCheckboxAsync("Email instructors their alerts", isOn);
            await page.SubmitAsync();
            Assert.Equal(isOn, page.ShowsText("is not emailed: b@example.org."));

            var schedules = await host.ListItemsAsync("/api/schedules");
            var schedule = schedules.Single(item => (string?)item["id"] == PermitJobs.MailInstructorsJob);
            Assert.Equal(isOn, schedule["next"] is not null);
        }
    }

    [Fact]
    public async Task Comment_ChangedByAColleagueMeanwhile_IsNotOverwritten()
    {
        await PutAsync(Create(610_071, "received", days: 400));
        await using var page = await host.OpenPageAsync("/console/permits/alerts");
        await page.ClickAsync("Comment", within: "123-610071");

        await host
            .Factory.Services.GetRequiredService<IGrainFactory>()
            .GetDossierGrain("123-610071")
            .ChangeAlertAsync(new(AlertCode.ReceivedTooLong, "Ann", IsHandled: null, "Called.", SnoozedUntil: null));

        await page.FillAsync("Internal comment", "Wrote.");
        await page.SubmitExpectingErrorAsync("changed while you were editing");
    }

    private static SampleDossier Create(int number, string state, int days) =>
        new SampleDossier().WithNumber(number).WithState(state, Now.AddDays(-days).AddHours(-1));

    private async Task PutAsync(SampleDossier dossier) =>
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
}
