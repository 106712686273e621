namespace Actors.Api.Chaos;

/// <summary>Compares the responses that clients received with the scan log.</summary>
/// <remarks>
/// It checks three invariants. At most one scan of each certificate has the outcome "first". Every acknowledged scan is
/// in the log exactly once. A retried scan keeps its outcome.
/// </remarks>
internal static class HistoryChecker
{
    /// <summary>Returns the violations of the invariants.</summary>
    /// <param name="responses">
    /// The responses that clients received, except those with the outcome "unconfirmed".
    /// </param>
    /// <param name="log">Every scan in the log, read after the last response.</param>
    public static ImmutableArray<Violation> FindViolations(
        IReadOnlyCollection<ObservedScan> responses,
        IReadOnlyCollection<StoredScan> log
    )
    {
        var stored = log.ToLookup(scan => scan.Event);
        return
        [
            .. FindDoubleAdmissions(
                "the responses",
                responses
                    .Where(response => response.IsOnline)
                    .Select(response => (response.Certificate, response.Event, response.Outcome))
            ),
            .. FindDoubleAdmissions("the log", log.Select(scan => (scan.Certificate, scan.Event, scan.Outcome))),
            .. stored
                .Where(rows => rows.Count() > 1)
                .Select(rows => new Violation(
                    ViolationKind.StoredTwice,
                    $"Scan {rows.Key} is in the log {rows.Count()} times."
                )),
            .. responses
                .GroupBy(response => response.Event)
                .SelectMany(scan => CheckScan([.. scan], [.. stored[scan.Key]])),
        ];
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

        var returned = responses.Select(response => response.Outcome).Distinct().ToList();
        var stored = rows.Select(row => row.Outcome).Distinct().ToList();
        if (returned.Count > 1 || stored.Except(returned).Any())
        {
            yield return new Violation(
                ViolationKind.OutcomeChanged,
                $"Scan {id} of certificate {certificate} returned {string.Join(", then ", returned)} "
                    + $"and is stored as {string.Join(", ", stored)}."
            );
        }
    }
}
