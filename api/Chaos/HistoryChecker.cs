namespace Actors.Api.Chaos;

/// <summary>
/// Checks the responses that clients received against the event log, independently of the scan rules. It verifies
/// three invariants: at most one online scan of a certificate is first, every acknowledged scan is in the log exactly
/// once, and a retried scan keeps its outcome.
/// </summary>
internal static class HistoryChecker
{
    /// <summary>Returns the violations of the invariants.</summary>
    /// <param name="responses">Every response that a client received, excluding unconfirmed ones.</param>
    /// <param name="log">Every scan in the log, read after the last response.</param>
    public static ImmutableArray<Violation> Check(
        IReadOnlyCollection<ObservedScan> responses,
        IReadOnlyCollection<StoredScan> log
    )
    {
        var stored = log.ToLookup(scan => scan.Event);
        return
        [
            .. FindDoubleFirsts(
                "the responses",
                responses
                    .Where(response => response.IsOnline)
                    .Select(response => (response.Certificate, response.Event, response.Outcome))
            ),
            .. FindDoubleFirsts("the log", log.Select(scan => (scan.Certificate, scan.Event, scan.Outcome))),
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

    private static IEnumerable<Violation> FindDoubleFirsts(
        string source,
        IEnumerable<(Guid Certificate, Guid Event, string Outcome)> scans
    ) =>
        from scan in scans
        where scan.Outcome == ObservedScan.First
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

/// <summary>A response that a client received for a scan. A retried scan can have several.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID, which stays the same across retries.</param>
/// <param name="Outcome">The wire name of the outcome.</param>
/// <param name="IsOnline">True for a live scan, false for an offline scan that was uploaded later.</param>
internal sealed record ObservedScan(Guid Certificate, Guid Event, string Outcome, bool IsOnline)
{
    /// <summary>The outcome that admits the attendee.</summary>
    public const string First = "first";

    /// <summary>The outcome that means the scan may not have been stored and must be retried.</summary>
    public const string Unconfirmed = "unconfirmed";
}

/// <summary>A scan as stored in the event log.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID.</param>
/// <param name="Outcome">The outcome, or <see cref="ObservedScan.Unconfirmed"/> if it is undecided.</param>
internal sealed record StoredScan(Guid Certificate, Guid Event, string Outcome);

/// <summary>The ways in which an invariant can be violated.</summary>
internal enum ViolationKind
{
    /// <summary>An acknowledged scan is not in the log.</summary>
    LostWrite,

    /// <summary>A scan is in the log more than once.</summary>
    StoredTwice,

    /// <summary>Two scans of one certificate both had the outcome "first".</summary>
    DoubleFirst,

    /// <summary>A scan returned different outcomes, or an outcome other than the stored one.</summary>
    OutcomeChanged,

    /// <summary>A response was neither a success nor a retryable error.</summary>
    BadResponse,

    /// <summary>No response arrived within the reader page's timeout.</summary>
    NoResponse,
}

/// <summary>An observed violation of an invariant.</summary>
/// <param name="Kind">The kind of violation.</param>
/// <param name="Details">The details needed to diagnose it.</param>
internal sealed record Violation(ViolationKind Kind, string Details)
{
    public override string ToString() => $"{Kind}: {Details}";
}
