using Actors.Privacy;

namespace Actors.Meetings.Tests.Api;

/// <summary>Follows an appointment from its start to its outcome, and into the lists and totals.</summary>
public sealed class PastMeetingTests
{
    private const string Day = "2027-06-14";
    private const string NextDay = "2027-06-15";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, "couldNotConnect")]
    [InlineData(true, "unknown")]
    public async Task Guest_RedirectedAndNeverListed_DidNotMeetTheHost(bool pollsFail, string outcome)
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.JoinAsync("Hugo");

        await desk.JoinAsync("Ada", getsIn: false);
        desk.Bbb.Fault = pollsFail ? BbbFault.Status500 : BbbFault.None;
        await desk.RunUntilAsync(2);
        desk.Bbb.Fault = BbbFault.None;
        await desk.RunUntilAsync(4);
        await desk.LeaveAsync("Hugo");
        await desk.RunUntilAsync(6);

        Assert.Equal(outcome, await desk.GetOutcomeAsync());
    }

    [Fact]
    public async Task Host_LateAndNeverListed_ChangesTheOutcomeOnlyOnceThatIsKnown()
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.RunUntilAsync(2, waiting: "Ada");
        await desk.RunUntilAsync(6);

        await desk.JoinAsync("Hugo", getsIn: false);

        Assert.Equal("hostDidNotCome", await desk.GetOutcomeAsync());
        await desk.RunUntilAsync(10);
        Assert.Equal(["meetings 1", "could-not-connect 1"], await desk.ListFiguresAsync(Day));
    }

    [Theory]
    [InlineData("Ada", "Hugo")]
    [InlineData("Hugo", "Ada")]
    public async Task Person_StillListedAfterLeaving_HasNotMetTheNextOne(string first, string second)
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.JoinAsync(first);
        await desk.RunUntilAsync(1);

        await desk.LeaveAsync(first);
        await desk.JoinAsync(second);
        await desk.RunUntilAsync(3);

        var attendance = await desk.GetAsync($"{desk.MeetingPath}/attendance");
        Assert.Equal(second, (string?)Assert.Single(attendance["attendees"]!.AsArray())!["name"]);
        Assert.Equal([false, true], attendance["history"]!.AsArray().Select(entry => (bool)entry!["isPresent"]!));
        await desk.PostAsync($"{desk.MeetingPath}/close", new { });
        Assert.Equal("missedEachOther", await desk.GetOutcomeAsync());
    }

    [Fact]
    public async Task Meeting_MissedDespiteAShortOutageAndThenMoved_KeepsItsRowAndItsTotal()
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.RunUntilAsync(1, waiting: "Ada");
        desk.Bbb.Fault = BbbFault.Status500;
        await desk.RunUntilAsync(1.8, waiting: "Ada");
        desk.Bbb.Fault = BbbFault.None;
        await desk.RunUntilAsync(3, waiting: "Ada");
        await desk.RunUntilAsync(7);

        await desk.PostAsync($"{desk.MeetingPath}/reschedule", new { name = "Housing" });
        var move = new { start = AdviceDesk.Start.AddDays(1), name = "Second attempt" };
        await desk.PostAsync($"{desk.MeetingPath}/reschedule", move);
        await desk.PostAsync($"{desk.MeetingPath}/reschedule", move);

        Assert.Null(await desk.GetOutcomeAsync());
        Assert.Equal(["Housing hostDidNotCome 1"], await ListAsync(desk, $"from={Day}&to={Day}"));
        Assert.Equal(["Second attempt"], await ListAsync(desk, ""));
        Assert.Contains("Host did not come 1", await desk.ReadWorkbookAsync(Day));

        await desk.PostAsync($"{desk.MeetingPath}/cancel", new { });

        Assert.Equal(["meetings 1", "host-did-not-come 1"], await desk.ListFiguresAsync(Day));
        Assert.Equal(["meetings 1", "cancelled 1"], await desk.ListFiguresAsync(NextDay));
    }

    [Fact]
    public async Task Meeting_MovedDuringItsCall_IsHeldOnlyOnce()
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.JoinAsync("Hugo");
        await desk.JoinAsync("Ada");

        await desk.PostAsync($"{desk.MeetingPath}/reschedule", new { start = AdviceDesk.Start.AddHours(4) });
        await desk.RunUntilAsync(3);
        await desk.PostAsync($"{desk.MeetingPath}/close", new { });

        Assert.Equal(["meetings 2", "held 1", "cancelled 1"], await desk.ListFiguresAsync(Day));
    }

    [Theory]
    [InlineData("guest")]
    [InlineData("meeting")]
    [InlineData("retention")]
    public async Task Totals_AfterADeletion_StayAndTheListSaysFromWhenItIsComplete(string deleted)
    {
        await using var desk = await AdviceDesk.OpenAsync();
        await desk.RunUntilAsync(2, waiting: "Hugo");
        await desk.RunUntilAsync(6);
        await desk.PostAsync($"{desk.MeetingPath}/reschedule", new { start = AdviceDesk.Start.AddDays(30) });
        Assert.Null((await desk.GetAsync("/api/meetings"))["completeFrom"]);

        await DeleteAsync(desk, deleted);

        string[] rows = deleted is "guest" ? ["Huosing unknown 1"] : [];
        Assert.Equal(rows, await ListAsync(desk, $"from={Day}&to={Day}"));
        Assert.Equal(NextDay, (string?)(await desk.GetAsync("/api/meetings"))["completeFrom"]);
        Assert.Equal(["meetings 1", "guest-did-not-come 1"], await desk.ListFiguresAsync(Day));
        var workbook = await desk.ReadWorkbookAsync(Day);
        Assert.Contains("Guest did not come 1", workbook);
        Assert.Contains(workbook, row =>
            row.StartsWith("The list of meetings is complete from", StringComparison.Ordinal)
        );
    }

    private static async Task DeleteAsync(AdviceDesk desk, string what)
    {
        if (what is "retention")
        {
            var periods = new { days = new { meetings = 1 } };
            using var saved = await desk.Staff.PutAsJsonAsync("/api/privacy/retention", periods, Cancellation);
            saved.EnsureSuccessStatusCode();
            await desk.Clock.AdvanceAsync(TimeSpan.FromHours(25));
            return;
        }

        var handler = desk
            .Services.GetServices<IPersonalDataHandler>()
            .Single(known => what is "guest" ? known is ParticipantDataHandler : known is MeetingDataHandler);
        var record = Assert.Single(await handler.FindAsync(new(what is "guest" ? "Ada" : "Huosing"), Cancellation));
        await handler.EraseAsync(record.Id, Cancellation);
    }

    private static async Task<IEnumerable<string>> ListAsync(AdviceDesk desk, string query) =>
        (await desk.GetAsync($"/api/meetings?{query}"))["items"]!
            .AsArray()
            .Select(row => $"{row!["name"]} {row["outcome"]} {row["occurrence"]}".Trim());
}
