using FsCheck;
using FsCheck.Fluent;

namespace Actors.ApiKit;

/// <summary>
/// The property that counts, conflicts and answers depend only on the set of events, not on the order or the number of
/// their uploads. It uses only HTTP, so it can run against either database.
/// </summary>
public static class AdmissionProperty
{
    /// <summary>Checks the property for random histories. A failure shows the history and the seed.</summary>
    public static Task CheckAsync(TallyApi api, int histories)
    {
        Func<DoorHistory, Task> check = history => CheckHistoryAsync(api, history);
        var property = Prop.ForAll(DoorHistory.CreateGenerator().ToArbitrary(), check);
        var config = Config.QuickThrowOnFailure.WithMaxTest(histories).WithQuietOnSuccess(true);

        // FsCheck blocks while it waits for a history.
        return Task.Run(() => Check.One(config, property), TestContext.Current.CancellationToken);
    }

    private static async Task CheckHistoryAsync(TallyApi api, DoorHistory history)
    {
        using var campaign = await api.NewCampaignAsync();
        await SaveRulesAsync(campaign, history);
        var doors = await Task.WhenAll(Enumerable.Range(0, DoorHistory.DoorCount).Select(CreateDoorAsync));
        var tickets = await Task.WhenAll(
            DoorHistory.TicketTypes.Select(type => campaign.NewCertificateAsync(new { type }))
        );
        var events = await CreateEventsAsync(history, tickets);

        var uploads = history.Steps.SelectMany((step, index) => step.Uploads.Select(key => (Key: key, Index: index)));
        foreach (var (_, index) in uploads.Order())
        {
            var step = history.Steps[index];
            var outcome = await doors[step.Door].SendAsync(events[index]);
            Assert.Equal(events[index].Answer, (string?)outcome["answer"]);
        }

        var oracle = new DoorHistoryOracle(history);
        await AssertConflictsAsync(campaign, oracle, events);
        var statistics = await campaign.GetAsync("/statistics");
        foreach (var (zone, id) in DoorHistory.ZoneIds.Index())
        {
            var counts = statistics["zones"]![id]!;
            var actual = ((int)counts["inside"]!, (int)counts["entries"]!, (int)counts["exits"]!);
            Assert.Equal(oracle.GetCounts(zone), actual);
            foreach (var (ticket, certificate) in tickets.Index())
            {
                Assert.Equal(oracle.GetNextAnswer(zone, ticket), await doors[zone].AskAsync(certificate));
            }
        }

        Task<TestDoor> CreateDoorAsync(int door) =>
            TestDoor.CreateAsync(
                campaign,
                DoorHistory.ZoneIds[DoorHistory.GetZoneOf(door)],
                DoorHistory.IsSupervisor(door)
            );
    }

    private static async Task SaveRulesAsync(TallyCampaign campaign, DoorHistory history)
    {
        // End the day in about twelve hours, so that it cannot end during the test.
        var later = new PublicOptions().Zone.ToLocalTime(TimeProvider.System.GetUtcNow().AddHours(12));
        foreach (var (id, zone) in DoorHistory.ZoneIds.Zip(history.Zones))
        {
            var body = new
            {
                policy = zone.Policy,
                max = zone.Max,
                types = zone.IsVipOnly ? new[] { "vip" } : null,
                windows = zone.IsClosed ? Array.Empty<string[]>() : null,
                dayEnds = later.ToString("HH:mm", CultureInfo.InvariantCulture),
            };
            await campaign.PutAsync($"/zones/{id}", body);
        }
    }

    private static async Task<DoorEvent[]> CreateEventsAsync(DoorHistory history, string[] tickets)
    {
        var times = await DoorEvent.CreatePastTimesAsync(history.Steps.Length);
        var ids = Array.ConvertAll(history.Steps, _ => Guid.NewGuid().ToString());
        return
        [
            .. history.Steps.Select(
                (step, index) => CreateEvent(step) with { Event = ids[index], Timestamp = times[index] }
            ),
        ];

        DoorEvent CreateEvent(HistoryStep step) =>
            step switch
            {
                { IsUndo: true } => new(tickets[step.Ticket], Answer: null, "undo") { Related = ids[step.Target] },
                { IsExit: true } => new(tickets[step.Ticket], step.Answer, "exit"),
                { Waived: "" } => new(tickets[step.Ticket], step.Answer),
                _ => new(tickets[step.Ticket], step.Answer) { Override = [step.Waived] },
            };
    }

    private static Task AssertConflictsAsync(TallyCampaign campaign, DoorHistoryOracle oracle, DoorEvent[] events)
    {
        List<int> listed = [];
        return Eventually.TrueAsync(
            async () =>
            {
                var conflicts = (await campaign.GetAsync("/conflicts"))["items"]!.AsArray();
                var ids = conflicts.Select(conflict => (string?)conflict!["id"]);
                listed = [.. ids.Select(id => Array.FindIndex(events, scan => scan.Event == id)).Order()];
                return listed.SequenceEqual(oracle.Conflicts);
            },
            () => $"the conflicts are [{string.Join(", ", listed)}], not [{string.Join(", ", oracle.Conflicts)}]"
        );
    }
}
