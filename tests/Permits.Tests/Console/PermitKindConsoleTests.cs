namespace Actors.Permits.Tests.StaffConsole;

/// <summary>Kinds change every form and list of permits, so these tests need their own host.</summary>
public sealed class PermitKindConsoleTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    [Fact]
    public async Task Clerk_DefinesKinds_AndEntersListsLooksUpAndReportsByThem()
    {
        await host.PutAsync("/api/permits/kinds/shop", new { name = "Shop", hasNoEnd = true });
        await host.PostAsync(
            "/api/permits",
            new
            {
                lastName = "Oakley",
                kind = "shop",
                starts = "2026-01-01",
            }
        );
        await using var options = await host.OpenPageAsync("/console/permits/options");
        await options.ClickAsync("Add a kind");
        await options.FillAsync("Name", "Terrace");
        await options.SelectAsync("Usual length", "A number of months");
        await options.FillAsync("Length in months", "6");
        await options.SubmitAsync();
        await options.RefreshAsync();
        options.ShouldShow("Usually 6 months");
        await options.ClickAsync("Add a detail");
        await options.FillAsync("Name", "Tables");
        await options.SetCheckboxAsync("Terrace");
        await options.SubmitAsync();

        await using var form = await host.OpenPageAsync("/console/permits");
        await form.ClickAsync("New permit");
        Assert.False(form.ShowsText("Tables"));
        await form.SelectAsync("Kind of permit", "Terrace");
        await form.FillAsync("Last name", "Vosper");
        await form.FillAsync("Tables", "4");
        await form.FillAsync("First day of the permit", "2026-04-01");
        Assert.Equal("2026-09-30", form.FindField("Last day of the permit").GetAttribute("value"));
        await form.FillAsync("Permit number", "820101");
        await form.SubmitAsync();
        await form.WaitUntilAsync(() => form.ShowsText("For the holder"));
        Assert.Equal("Terrace", form.GetDefinitionValue("Kind of permit"));

        await using var list = await host.OpenPageAsync("/console/permits?kind=shop");
        await list.WaitUntilAsync(() => list.ShowsText("Oakley"));
        list.ShouldHaveRow("Oakley", "Shop", "No end");
        list.ShouldHaveNoRow("Vosper");

        await using var warden = await host.OpenPageAsync("/console/permits/lookup");
        await warden.SelectAsync("Kind of permit", "Shop");
        await warden.FillAsync("Permit number", "820101");
        await warden.SubmitAsync();
        warden.ShouldShow("Only “Shop” was searched.");
        await warden.SelectAsync("Kind of permit", "All");
        await warden.SubmitAsync();
        Assert.Equal("Terrace", warden.GetDefinitionValue("Kind of permit"));

        await using var reports = await host.OpenPageAsync("/console/reports");
        reports.ShouldHaveRow("Terrace", "1");
        await reports.SelectAsync("Kind of permit", "Terrace");
        await reports.WaitUntilAsync(() => reports.ShowsText("Permits – Terrace"));
    }
}
