using Actors.ApiKit.Simulation;
using Actors.Privacy;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class RegisterConsoleTests(ConsoleHost host)
{
    private const string Attended = "#register td.total";
    private const string AdaInWeek2 = "Ada Byron, Monday 13 January 2025, 18:00–20:00";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sort_ByDatesAttended_ListsTheMostAndThenTheFewestFirst()
    {
        await CreateCourseAsync("register-sort", weeks: 2);
        await AddTicketAsync("register-sort", new { data = new { name = "Cy Zorn" } });
        await using var page = await host.OpenPageAsync("/console/campaigns/register-sort/register");
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["0", "0", "0"]);
        await page.TickRowAsync("Bob Kahn, Monday 6 January 2025, 18:00–20:00");
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["0", "1", "0"]);

        await page.ClickAsync("Dates attended");
        await page.WaitUntilAsync(() => page.GetTexts("#register th a") is ["Bob Kahn", "Ada Byron", "Cy Zorn"]);
        await page.ClickAsync("Dates attended");
        await page.WaitUntilAsync(() => page.GetTexts("#register th a") is ["Ada Byron", "Cy Zorn", "Bob Kahn"]);
    }

    [Fact]
    public async Task Report_OfACourse_OutlivesItsAnonymisationButNotItsDeletion()
    {
        const string Slug = "register-report";
        await CreateCourseAsync(Slug, weeks: 2);
        await using (var page = await host.OpenPageAsync($"/console/campaigns/{Slug}/register"))
        {
            await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["0", "0"]);
            await page.TickRowAsync(AdaInWeek2);
            await page.TickRowAsync("Ada Byron, Monday 6 January 2025, 18:00–20:00");
            await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["2", "0"]);
        }

        await host.PutAsync($"/api/campaigns/{Slug}", new { name = "Pottery course" });
        var before = await ReadReportAsync();
        Assert.Contains("Pottery course", before, StringComparison.Ordinal);

        await EraseAsync(CampaignErasure.Anonymisation);
        var total = (await host.GetAsync($"/api/campaigns/{Slug}/visits"))["total"]!;
        Assert.Equal(1, (int)total["visitors"]!);
        Assert.Equal(before, await ReadReportAsync());

        await EraseAsync(CampaignErasure.Deletion);
        var after = await ReadReportAsync();
        Assert.DoesNotContain("Pottery course", after, StringComparison.Ordinal);
        Assert.DoesNotContain(Slug, after, StringComparison.Ordinal);

        async Task<string> ReadReportAsync() =>
            (await host.GetAsync("/api/reports?from=2025-01-01&to=2025-12-31")).ToJsonString();

        Task EraseAsync(CampaignErasure erasure) =>
            Poll.UntilAsync(
                () =>
                    host.Factory.Services.GetRequiredService<CampaignEraser>().EraseAsync(Slug, erasure, Cancellation),
                Cancellation
            );
    }

    [Fact]
    public async Task Tick_OfAPastDate_CountsEverywhereButAtTheDoorUntilItIsUnticked()
    {
        var tickets = await CreateCourseAsync("register-tick", weeks: 2);
        await using var page = await host.OpenPageAsync("/console/campaigns/register-tick/register");
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["0", "0"]);

        await page.TickRowAsync(AdaInWeek2);
        await page.TickRowAsync("Ada Byron, Monday 6 January 2025, 18:00–20:00");
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["2", "0"]);

        await using var reports = await host.OpenPageAsync("/console/campaigns/register-tick/reports");
        await reports.RefreshUntilAsync(() => reports.GetTexts("#visits .total td") is ["1", "0"]);
        await reports.WaitUntilAsync(() =>
            reports.GetTexts("#session-report td") is [_, "2", "1", "1", _, "2", "1", "1"]
        );
        var statistics = await host.GetAsync("/api/campaigns/register-tick/statistics");
        Assert.Equal((0, 0), ((int)statistics["inside"]!, (int)statistics["entries"]!));
        var handler = host.Factory.Services.GetServices<IPersonalDataHandler>().OfType<AttendeeDataHandler>().Single();
        var export = (await handler.ExportAsync(tickets[1], Cancellation))!.Single(section => section.Name is "ticks");
        Assert.Equal(new DateOnly(2025, 1, 13), Assert.Single(export.Items)[0].Value);
        Assert.Equal(
            [
                "Name|Email|Ticket number|Ticket type|Dates attended|2025-01-06 18:00–20:00|2025-01-13 18:00–20:00",
                "Ada Byron|ada@example.org|||2|Ticked by staff|Ticked by staff",
                "Bob Kahn||||0|Not arrived|Not arrived",
                "Total||||2|1|1",
            ],
            await DownloadAsync("register-tick", query: "")
        );

        await page.TickRowAsync(AdaInWeek2, isTicked: false);
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["1", "0"]);
        var audit = (await host.GetAsync("/api/audit?descending=true&limit=100")).ToJsonString();
        Assert.Contains("tally.tick_date", audit, StringComparison.Ordinal);
        Assert.Contains("tally.untick_date", audit, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tick_OfASessionThatWasPostponedMeanwhile_IsRefusedAndEarlierTicksKeepTheirDay()
    {
        await CreateCourseAsync("register-moved", weeks: 2);
        await using var page = await host.OpenPageAsync("/console/campaigns/register-moved/register");
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["0", "0"]);
        await page.TickRowAsync(AdaInWeek2);
        await page.WaitUntilAsync(() => page.GetTexts(Attended) is ["1", "0"]);
        var session = (await host.GetAsync("/api/campaigns/register-moved/sessions?from=2025-01-10"))["items"]![0]!;
        using var moved = await host.AdminClient.PatchAsJsonAsync(
            $"/api/campaigns/register-moved/sessions/{session["id"]}",
            new { start = "2130-01-16T18:00", end = "2130-01-16T20:00" },
            Cancellation
        );
        moved.EnsureSuccessStatusCode();

        await page.TickRowAsync("Bob Kahn, Monday 13 January 2025, 18:00–20:00");

        await page.WaitUntilAsync(() => page.GetTexts("#register thead small") is ["18:00", "No session", "18:00"]);
        Assert.Equal(["1", "0"], page.GetTexts(Attended));
        Assert.Equal(["", "0", "1", ""], page.GetTexts("#register tr.total td"));
        Assert.Empty(page.GetTexts("#register td:last-child input"));
    }

    [Fact]
    public async Task Register_OfALongCourseForAReadOnlyUser_PagesItsDatesAndIsNotPolled()
    {
        await CreateCourseAsync("register-long", weeks: 14);
        var user = await host.SignInWithScopesAsync(TallyScopes.Read);
        await using var page = await host.OpenPageAsync("/console/campaigns/register-long/register", user: user);
        await page.WaitUntilAsync(() => page.ShowsText("Dates 3–14 of 14"));
        Assert.Empty(page.GetTexts("#register input"));
        await page.ClickAsync("Earlier dates");
        await page.WaitUntilAsync(() => page.ShowsText("Dates 1–12 of 14"));

        var session = (await host.GetAsync("/api/campaigns/register-long/sessions?from=2025-01-01"))["items"]![0]!;
        await AddTicketAsync("register-long", new { data = new { name = "Cy Young" }, sessionId = session["id"] });
        await page.RefreshAsync();
        Assert.False(page.ShowsText("Cy Young"));
        await page.ClickAsync("Refresh");
        await page.WaitUntilAsync(() => page.ShowsText("1 ticket counts as a separate person"));

        await page.FillAsync("First day", "2025-04-01");
        await page.WaitUntilAsync(() => page.GetTexts("#register thead small").Length == 1);
        page.ShouldHaveNoRow("Cy Young");
        await page.FillAsync("Search", "kahn");
        await page.WaitUntilAsync(() => page.GetTexts("#register tbody a") is ["Bob Kahn"]);
        Assert.EndsWith(
            "Dates attended|2025-04-07 18:00–20:00",
            (await DownloadAsync("register-long", "from=2025-04-01"))[0],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task RegisterAndBadges_OfAYearsOldCourse_LeaveOutItsOldestDates()
    {
        await CreateCourseAsync("register-old", weeks: 62);

        await using var register = await host.OpenPageAsync("/console/campaigns/register-old/register");
        await using var badges = await host.OpenPageAsync("/console/campaigns/register-old/badges");

        await register.WaitUntilAsync(() => register.ShowsText("Dates 49–60 of 60"));
        await badges.WaitUntilAsync(() => badges.GetTexts("[aria-label='Badge for Bob Kahn']").Length == 1);
        Assert.Empty(badges.GetTexts("[aria-label='Badge for Ada Byron']"));
    }

    [Fact]
    public async Task CertificateCard_OfACourse_KeepsTheRequiredDatesWhenCertificatesAreAllowed()
    {
        await CreateCourseAsync("register-card", weeks: 2);
        await using var page = await host.OpenPageAsync("/console/campaigns/register-card/settings");
        await page.WaitUntilAsync(() => page.ShowsText("Dates required"));

        await page.FillAsync("Dates required", "2");
        await page.SubmitAsync("Save the number");
        await page.ClickAsync("Allow certificates");

        var settings = (await host.GetAsync("/api/campaigns/register-card/sign-up"))["settings"]!;
        Assert.Equal((true, 2), ((bool)settings["allowsCertificates"]!, (int)settings["certificateMinDates"]!));
    }

    [Fact]
    public async Task Workbook_WithTooManyDates_KeepsTheTotalsAndSaysSo()
    {
        var start = new DateTimeOffset(2025, 1, 6, 0, 0, 0, TimeSpan.Zero);
        var slots = Enumerable
            .Range(0, RegisterWorkbook.MaxDates + 1)
            .Select(hour => new EventSession(Guid.NewGuid(), start.AddHours(hour), start.AddHours(hour + 1)));
        var rules = new AttendanceRules(
            EntryRules.CreateDefault("UTC") with
            {
                Event = new("UTC", HasSessions: true),
            },
            slots
        );
        var ticket = new RegisterTicket { HolderId = Guid.NewGuid(), Name = "Ada" };
        ticket.AddEntry(rules.HeldSessions[0]);
        using var file = new MemoryStream();

        await new RegisterWorkbook(new(rules, Register.AllDays, [ticket]), start, Language.English).WriteAsync(
            file,
            Cancellation
        );

        var rows = Workbooks.ReadRows(file.ToArray());
        Assert.Equal(["Ada", "", "", "", "1"], rows[1]);
        Assert.StartsWith("There are too many dates", rows[^1][0], StringComparison.Ordinal);
    }

    private async Task<List<string>> DownloadAsync(string slug, string query)
    {
        var file = await host.AdminClient.GetByteArrayAsync(
            $"/api/campaigns/{slug}/register.xlsx?{query}".ToUri(),
            Cancellation
        );
        return Workbooks.ReadRows(file).ConvertAll(row => string.Join('|', row));
    }

    /// <summary>Creates a past course. Bob has a ticket for all dates.</summary>
    /// <returns>Ada's ticket for each week.</returns>
    private async Task<List<string>> CreateCourseAsync(string slug, int weeks)
    {
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug });
        var sessions = await host.PostAsync(
            $"/api/campaigns/{slug}/sessions",
            new
            {
                start = "2025-01-06T18:00",
                end = "2025-01-06T20:00",
                repeat = $"FREQ=WEEKLY;COUNT={weeks}",
            }
        );
        await AddTicketAsync(slug, new { data = new { name = "Bob Kahn" }, validityStart = "2025-01-01T00:00:00Z" });
        var tickets = new List<string>();
        foreach (var session in sessions["items"]!.AsArray())
        {
            var ada = new
            {
                data = new { name = "Ada Byron" },
                metadata = new { email = "ada@example.org" },
                sessionId = session!["id"],
            };
            tickets.Add(await AddTicketAsync(slug, ada));
        }

        return tickets;
    }

    private async Task<string> AddTicketAsync(string slug, object ticket) =>
        (string)(await host.PostAsync($"/api/campaigns/{slug}/certificates", ticket))["id"]!;
}
