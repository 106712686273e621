namespace Actors.Printing.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class MemberGroupConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Staff_CanGiveAMemberAGroupAndALastDay()
    {
        await using var groups = await host.OpenPageAsync("/console/print/groups");
        await groups.ClickAsync("Add a group");
        await groups.FillAsync("Name", "Jobseekers");
        await groups.FillAsync("Sheets a month", "70");
        await groups.SubmitAsync();
        groups.ShouldHaveRow("Jobseekers", "70");

        await using var members = await host.OpenPageAsync("/console/print/members");
        await members.ClickAsync("Add a member");
        await members.FillAsync("Last name", "Okafor");
        await members.FillAsync("Member number", "9000031");
        await members.SelectAsync("Group", "Jobseekers");
        await members.SubmitAsync();
        members.ShouldHaveRow("9000031", "70 a month (group’s limit)");

        await members.ClickAsync("OKAFOR", within: "9000031");
        await members.ClickAsync("Edit");
        await members.FillAsync("Last day (optional)", "2020-03-31");
        await members.SubmitAsync();
        members.ShouldHaveRow("9000031", "Membership ended");
        members.ShouldHaveRow("9000031", "Jobseekers");
        await members.ClickAndConfirmAsync("Remove", "and cannot be undone");

        await groups.ClickAsync("Jobseekers");
        await groups.ClickAsync("Edit");
        await groups.FillAsync("Name", "Looking for work");
        await groups.SubmitAsync();
        groups.ShouldHaveRow("Looking for work", "70");
        await groups.ClickAndConfirmAsync("Remove", "Its members stay");
        groups.ShouldHaveNoRow("Looking for work");
    }

    [Fact]
    public async Task GeneralLimit_SavedForTheDayOnly_LeavesTheMonthToTheSetting()
    {
        var options = host.Factory.Services.GetRequiredService<IOptions<PrintingOptions>>().Value;
        var quotas = host.Factory.Services.GetRequiredService<QuotaStore>();
        var cancellation = TestContext.Current.CancellationToken;
        await quotas.SetGeneralLimitAsync(new(Monthly: null), cancellation);
        options.MonthlySheets = 30;
        try
        {
            await using var page = await host.OpenPageAsync("/console/print/members");
            await page.ClickAsync("Set general limit");
            await page.FillAsync("Sheets a day", "4");
            await page.SubmitAsync();

            page.ShouldShow("4 a day · 30 a month");
            Assert.Equal(new(Monthly: null, Daily: 4), await quotas.ReadGeneralLimitAsync(cancellation));
        }
        finally
        {
            options.MonthlySheets = null;
            await quotas.SetGeneralLimitAsync(new(Monthly: null), cancellation);
        }
    }
}
