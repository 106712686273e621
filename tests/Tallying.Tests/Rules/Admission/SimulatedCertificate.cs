namespace Actors.Tallying.Tests.Rules;

/// <summary>Passes the events of one certificate through the product's rules and ledger, without a database.</summary>
internal sealed class SimulatedCertificate(EntryRulesHistory rules, Func<DateTimeOffset, TicketTerms> getTicketAt)
{
    public InMemoryPassageReader Log { get; } = new();

    /// <summary>The sessions that stays follow, or null for stays that keep the terms of their entries.</summary>
    public List<EventSession>? Sessions { get; init; }

    public AdmissionTotals Totals { get; } = new();

    public AdmissionState State { get; private set; } = AdmissionState.Empty;

    public IReadOnlyCollection<Scan> Events => Log.Events.Values;

    /// <summary>Stores an uploaded event and returns it with its answer. A repeated event changes nothing.</summary>
    /// <param name="inside">The number of attendees in the scan's zone.</param>
    public async Task<Scan> ReceiveAsync(Scan report, DateTimeOffset now, long inside = 0)
    {
        if (Log.Events.TryGetValue(report.EventId, out var known))
        {
            return known;
        }

        var scan = report with { Time = report.Time < now ? report.Time : now, ReceivedAt = now, Terms = null };
        var ledger = new AdmissionLedger(Log, Guid.Empty, rules.HighestLimit);
        AdmissionChange change;
        if (scan.Type == TallyEventType.Undo)
        {
            change = await ledger.UndoAsync(State, scan, Log.Events.GetValueOrDefault(scan.RelatedEventId!.Value));
        }
        else if (scan.Type == TallyEventType.Amend)
        {
            var original = Log.Events[scan.RelatedEventId!.Value].Terms!;
            scan = scan with
            {
                Terms = original with { Until = report.Terms!.Until, IsCleared = report.Terms.IsCleared },
            };
            change = AdmissionLedger.Amend(State, scan);
        }
        else
        {
            scan = Answer(scan, inside);
            if (Sessions is not null)
            {
                scan = StayRules.FollowSessions(
                    rules.GetAt(now).GetZone(scan.ZoneId),
                    getTicketAt(now),
                    Sessions,
                    scan
                );
            }

            change = await ledger.AddAsync(State, scan);
        }

        Log.Events.Add(scan.EventId, scan);
        Totals.Add(change);
        State = change.State;
        return scan;
    }

    /// <summary>Asserts that the stored state and the summed conflicts are those of a fold of the events.</summary>
    public void AssertEqualsFold(IEnumerable<Scan> events)
    {
        var fold = AdmissionFold.Create([.. events]);
        Assert.Equal(fold.State.Zones.ToList(), State.Zones.ToList());
        Assert.Equal(AdmissionTotals.GetConflicts(fold), Totals.Conflicts);
    }

    private Scan Answer(Scan scan, long inside)
    {
        var reported = DoorAnswers.GetReported(scan);
        if (reported == ScanAnswer.Ask)
        {
            return AdmissionRules.Decide(
                rules,
                getTicketAt,
                State.GetVisit(scan.ZoneId),
                scan,
                scan.ReceivedAt,
                inside
            );
        }

        var terms =
            scan.Type == TallyEventType.Seen
                ? AdmissionRules.GetTerms(rules.GetAt(scan.Time), getTicketAt(scan.Time), scan)
                : null;
        return scan with { Answer = reported, Terms = terms };
    }
}
