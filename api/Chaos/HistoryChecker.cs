namespace Actors.Api.Chaos;

/// <summary>
/// Checks the responses that clients received against the event log, independently of the scan rules. It verifies
/// three invariants: at most one online scan of a certificate is first, every acknowledged scan is in the log exactly
/// once, and a retried scan keeps its outcome.
/// </summary>
internal static class HistoryChecker
{
    /// <summary>Returns the violations of the invariants.</summary>
    /// <param name="answers">Every response that a client received, excluding unconfirmed ones.</param>
    /// <param name="log">Every scan in the log, read after the last response.</param>
    public static ImmutableArray<Violation> Check(
        IReadOnlyCollection<AnsweredScan> answers,
        IReadOnlyCollection<StoredScan> log
    )
    {
        var stored = log.ToLookup(scan => scan.Event);
        return
        [
            .. DoubleFirsts(
                "the responses",
                answers
                    .Where(answer => answer.IsOnline)
                    .Select(answer => (answer.Certificate, answer.Event, answer.Outcome))
            ),
            .. DoubleFirsts("the log", log.Select(scan => (scan.Certificate, scan.Event, scan.Outcome))),
            .. stored
                .Where(rows => rows.Count() > 1)
                .Select(rows => new Violation(
                    ViolationKind.StoredTwice,
                    $"Scan {rows.Key} is in the log {rows.Count()} times."
                )),
            .. answers.GroupBy(answer => answer.Event).SelectMany(scan => CheckScan([.. scan], [.. stored[scan.Key]])),
        ];
    }

    private static IEnumerable<Violation> DoubleFirsts(
        string place,
        IEnumerable<(Guid Certificate, Guid Event, string Outcome)> scans
    ) =>
        from scan in scans
        where scan.Outcome == AnsweredScan.First
        group scan.Event by scan.Certificate into certificate
        let events = certificate.Distinct().ToList()
        where events.Count > 1
        select new Violation(
            ViolationKind.DoubleFirst,
            $"In {place}, certificate {certificate.Key} has several first scans: {string.Join(", ", events)}."
        );

    private static IEnumerable<Violation> CheckScan(AnsweredScan[] answers, StoredScan[] rows)
    {
        var id = answers[0].Event;
        var certificate = answers[0].Certificate;
        if (!Array.Exists(rows, row => row.Certificate == certificate))
        {
            yield return new Violation(
                ViolationKind.LostWrite,
                $"Scan {id} of certificate {certificate} returned {answers[0].Outcome} but is not in the log."
            );
        }

        var returned = answers.Select(answer => answer.Outcome).Distinct().ToList();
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
internal sealed record AnsweredScan(Guid Certificate, Guid Event, string Outcome, bool IsOnline)
{
    /// <summary>The outcome that admits the attendee.</summary>
    public const string First = "first";

    /// <summary>The outcome that means the scan may not have been stored and must be retried.</summary>
    public const string Unconfirmed = "unconfirmed";
}

/// <summary>A scan as stored in the event log.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID.</param>
/// <param name="Outcome">The outcome, or <see cref="AnsweredScan.Unconfirmed"/> if it is undecided.</param>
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
    BadAnswer,

    /// <summary>No response arrived within the reader page's timeout.</summary>
    NoAnswer,
}

/// <summary>An observed violation of an invariant.</summary>
/// <param name="Kind">The kind of violation.</param>
/// <param name="What">The details needed to diagnose it.</param>
internal sealed record Violation(ViolationKind Kind, string What)
{
    public override string ToString() => $"{Kind}: {What}";
}
