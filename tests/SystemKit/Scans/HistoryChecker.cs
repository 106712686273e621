namespace Actors.SystemKit;

/// <summary>Compares the responses that clients received with the scan log.</summary>
/// <remarks>
/// Every acknowledged scan must be in the log exactly once, and must keep its outcome and its answer. For the entry
/// rules of a campaign with zones, see <see cref="AdmissionChecker"/>.
/// </remarks>
internal static class HistoryChecker
{
    /// <summary>
    /// Returns the violations in a campaign without zones. It has only entry scans, so in addition at most one scan of
    /// each certificate may have the outcome "first".
    /// </summary>
    /// <param name="responses">
    /// The responses that clients received, except those with the outcome "unconfirmed".
    /// </param>
    /// <param name="log">Every scan in the log, read after the last response.</param>
    public static ImmutableArray<Violation> FindViolations(
        IReadOnlyCollection<ObservedScan> responses,
        IReadOnlyCollection<StoredScan> log
    ) =>
        [
            .. FindDoubleAdmissions(
                "the responses",
                responses
                    .Where(response => response.IsOnline)
                    .Select(response => (response.Certificate, response.Event, response.Outcome))
            ),
            .. FindDoubleAdmissions("the log", log.Select(scan => (scan.Certificate, scan.Event, scan.Outcome))),
            .. CheckDurability(responses, log),
        ];

    /// <summary>Finds the scans that were lost, stored twice or changed. This applies to every campaign.</summary>
    public static IEnumerable<Violation> CheckDurability(
        IReadOnlyCollection<ObservedScan> responses,
        IReadOnlyCollection<StoredScan> log
    )
    {
        var stored = log.ToLookup(scan => scan.Event);
        var storedTwice = stored
            .Where(rows => rows.Skip(1).Any())
            .Select(rows => new Violation(
                ViolationKind.StoredTwice,
                $"Scan {rows.Key} is in the log {rows.Count()} times."
            ));
        var lostOrChanged = responses
            .GroupBy(response => response.Event)
            .SelectMany(scan => CheckScan([.. scan], [.. stored[scan.Key]]));
        return storedTwice.Concat(lostOrChanged);
    }

    private static IEnumerable<Violation> FindDoubleAdmissions(
        string source,
        IEnumerable<(Guid Certificate, Guid Event, string Outcome)> scans
    ) =>
        from scan in scans
        where scan.Outcome == ObservedScan.FirstOutcome
        group scan.Event by scan.Certificate into certificate
        let events = certificate.Distinct().ToList()
        where events.Count > 1
        select new Violation(
            ViolationKind.DoubleFirst,
            $"In {source}, certificate {certificate.Key} has several first scans: {string.Join(", ", events)}."
        );

    private static IEnumerable<Violation> CheckScan(ObservedScan[] responses, StoredScan[] rows)
    {
        var id = responses[0].Event;
        var certificate = responses[0].Certificate;
        if (!Array.Exists(rows, row => row.Certificate == certificate))
        {
            yield return new Violation(
                ViolationKind.LostWrite,
                $"Scan {id} of certificate {certificate} returned {responses[0].Outcome} but is not in the log."
            );
        }

        // The log has answers even for clients that did not record them.
        var hasAnswer = Array.Exists(responses, response => response.Answer is not null);
        var returned = responses.Select(response => Describe(response.Outcome, response.Answer)).Distinct().ToList();
        var stored = rows.Select(row => Describe(row.Outcome, hasAnswer ? row.Answer : null)).Distinct().ToList();
        if (returned.Count > 1 || stored.Except(returned).Any())
        {
            yield return new Violation(
                ViolationKind.OutcomeChanged,
                $"Scan {id} of certificate {certificate} returned {string.Join(", then ", returned)} "
                    + $"and is stored as {string.Join(", ", stored)}."
            );
        }
    }

    private static string Describe(string outcome, string? answer) =>
        answer is null ? outcome : $"{outcome} ({answer})";
}
