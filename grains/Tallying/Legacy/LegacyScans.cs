namespace Actors.Tallying;

/// <summary>Interprets the scans that version 0.1.0 stored without a zone, an answer or terms.</summary>
internal static class LegacyScans
{
    /// <summary>
    /// The default of <c>Tally:LateAfter</c>. The setting itself is not used, because changing it must
    /// not change the meaning of stored scans.
    /// </summary>
    public static TimeSpan LateAfter { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Adds the answer and the terms that a stored scan implies. It belongs to the main zone.</summary>
    public static Scan Complete(Scan scan, ScanDecision decision)
    {
        if (scan.Type is not (TallyEventType.Seen or TallyEventType.Exit or TallyEventType.Refused))
        {
            return scan;
        }

        var verdict = DirectionRules.IsWrongDirection(scan.Type, decision.Outcome)
            ? ScanAnswer.Direction
            : decision.Outcome.ToAnswer();
        var isValidTicket = verdict is not (ScanAnswer.Unknown or ScanAnswer.Foreign);
        var passedAnyway = decision.Displaced is not null || scan.Offline || scan.ReceivedAt - scan.Time > LateAfter;
        var answer =
            scan.Type != TallyEventType.Refused && isValidTicket && passedAnyway
                ? DoorAnswers.GetAccepting(scan.Type)
                : verdict;
        if (answer != ScanAnswer.Admitted)
        {
            return scan with { Answer = answer };
        }

        ScanAnswer? objection = verdict is ScanAnswer.Revoked or ScanAnswer.Expired or ScanAnswer.Early
            ? verdict
            : null;
        var dayEnd = DayEnds.GetNext(scan.Time, TimeZoneInfo.Utc, TimeOnly.MinValue);
        return scan with
        {
            Answer = answer,
            Terms = new EntryTerms(EntryPolicy.AfterExit, Max: null, dayEnd, Until: null, objection),
        };
    }

    /// <summary>Returns what version 0.1.0 adds to a campaign's counts for a row, or null for nothing.</summary>
    public static CountChange? GetCounts(ScanOutcome outcome) =>
        outcome switch
        {
            ScanOutcome.First => CreateCounts(entries: 1, exits: 0),
            ScanOutcome.Undone => CreateCounts(entries: -1, exits: 0),
            ScanOutcome.Left => CreateCounts(entries: 0, exits: 1),
            ScanOutcome.Reinstated => CreateCounts(entries: 0, exits: -1),
            _ => null,
        };

    private static CountChange CreateCounts(int entries, int exits) =>
        new(Zone.MainId, entries, exits, [new InsideCount(Until: null, entries - exits)]);
}
