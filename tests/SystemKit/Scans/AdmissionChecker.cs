namespace Actors.SystemKit;

/// <summary>Checks the answers, counts and conflicts of a campaign with zones against its entry rules.</summary>
/// <remarks>
/// An answer depends on the scans that were logged before it. Counts and conflicts depend only on the set of scans.
/// </remarks>
internal sealed class AdmissionChecker
{
    private readonly TestRules _rules;

    /// <summary>The scans of each certificate, in the order of the log.</summary>
    private readonly List<List<CheckedScan>> _histories;

    /// <summary>The passages of each certificate in each zone that it has used, ordered by time.</summary>
    private readonly List<List<CheckedScan>> _visits;

    /// <param name="sent">The scans that the readers sent, by event ID.</param>
    /// <param name="log">Every scan in the log, in the order of the log.</param>
    public AdmissionChecker(TestRules rules, IReadOnlyDictionary<Guid, SimulatedScan> sent, IEnumerable<StoredScan> log)
    {
        _rules = rules;
        _histories =
        [
            .. log.Where(row => sent.ContainsKey(row.Event))
                .DistinctBy(row => row.Event)
                .Select(row => new CheckedScan(sent[row.Event], row.Answer, row.Time))
                .GroupBy(scan => scan.Sent.Certificate)
                .Select(scans => scans.ToList()),
        ];
        _visits =
        [
            .. _histories
                .SelectMany(history => GetPassages(history).GroupBy(passage => passage.Sent.Zone))
                .Select(passages => passages.ToList()),
        ];
    }

    /// <summary>Checks that questions were answered by the rules, and that the answers of doors were kept.</summary>
    public IEnumerable<Violation> CheckAnswers() =>
        _histories.SelectMany(history => history.Select((_, index) => CheckAnswer(history, index))).OfType<Violation>();

    /// <summary>Compares the campaign's statistics with the counts that its scans imply.</summary>
    /// <param name="reported">The counts in the statistics, by zone ID.</param>
    /// <param name="now">When the statistics were read.</param>
    public IEnumerable<Violation> CheckCounts(IReadOnlyDictionary<string, ZoneTotals> reported, DateTimeOffset now)
    {
        foreach (var zone in TestRules.Zones)
        {
            var visits = _visits.FindAll(passages => passages[0].Sent.Zone == zone.Id);
            var expected = new ZoneTotals(
                visits.Count(passages => _rules.IsInside(passages, now)),
                visits.Sum(passages => passages.Count(passage => passage.IsEntry)),
                visits.Sum(passages => passages.Count(passage => passage.Answer == Answers.Left))
            );
            var actual = reported.GetValueOrDefault(zone.Id) ?? new ZoneTotals(0, 0, 0);
            if (actual != expected)
            {
                yield return new Violation(
                    ViolationKind.WrongCount,
                    $"Zone {zone.Id} reports {actual}, but its scans imply {expected}."
                );
            }
        }
    }

    /// <summary>Compares the campaign's conflicts with the admitted entries that the rules forbid.</summary>
    /// <param name="reported">The event IDs in the list of conflicts.</param>
    public IEnumerable<Violation> CheckConflicts(IEnumerable<Guid> reported)
    {
        var unlisted = _visits.SelectMany(FindConflicts).ToDictionary(entry => entry.Sent.Event);
        foreach (var eventId in reported)
        {
            if (!unlisted.Remove(eventId))
            {
                yield return new Violation(
                    ViolationKind.WrongConflict,
                    $"Scan {eventId} is listed as a conflict twice, or is not a conflict."
                );
            }
        }

        foreach (var entry in unlisted.Values)
        {
            yield return new Violation(ViolationKind.WrongConflict, $"{entry} is missing from the conflicts.");
        }
    }

    /// <summary>Returns the admitted entries and the exits that were not undone, ordered by time and ID.</summary>
    private static IEnumerable<CheckedScan> GetPassages(List<CheckedScan> scans)
    {
        // A reader can undo only its own scans.
        var undone = scans.Select(scan => (scan.Sent.Related, scan.Sent.Reader)).ToHashSet();
        return scans
            .Where(scan => scan.IsPassage && !undone.Contains((scan.Sent.Event, scan.Sent.Reader)))
            .OrderBy(passage => passage.Time)
            .ThenBy(passage => passage.Sent.Event);
    }

    private Violation? CheckAnswer(List<CheckedScan> history, int index)
    {
        var scan = history[index];
        if (scan.Sent.Answer is not { } sentAnswer)
        {
            return null;
        }

        if (sentAnswer != Answers.Ask)
        {
            var details = $"{scan} was answered {sentAnswer} at the door, but is stored as {scan.Answer}.";
            return scan.Answer == sentAnswer ? null : new Violation(ViolationKind.OutcomeChanged, details);
        }

        var earlier = GetPassages(history[..index]).Where(passage => passage.Sent.Zone == scan.Sent.Zone).ToList();
        var expected = _rules.GetAnswer(scan, earlier);
        if (scan.Answer == expected)
        {
            return null;
        }

        var isExtraEntry = scan.Answer == Answers.Admitted && expected == Answers.Duplicate;
        return new Violation(
            isExtraEntry ? ViolationKind.DoubleFirst : ViolationKind.WrongAnswer,
            $"{scan} was answered {scan.Answer}, but the rules require {expected}."
        );
    }

    private IEnumerable<CheckedScan> FindConflicts(List<CheckedScan> passages) =>
        passages.Where(
            (passage, index) => passage.IsEntry && _rules.GetAnswer(passage, passages[..index]) != Answers.Admitted
        );
}
