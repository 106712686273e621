namespace Actors.Api.Chaos;

/// <summary>
/// Compares what clients were told with what is stored. Knows nothing of how scans are decided: of the scans of one
/// certificate answered online at most one says first, every acknowledged scan is in the log exactly once, and an answer
/// does not change when the scan is repeated.
/// </summary>
internal static class HistoryChecker
{
    /// <param name="answers">Every answer that a client got, unconfirmed ones left out.</param>
    /// <param name="log">Every scan in the log, read after the last answer.</param>
    public static ImmutableArray<Violation> Check(
        IReadOnlyCollection<AnsweredScan> answers,
        IReadOnlyCollection<StoredScan> log
    )
    {
        var stored = log.ToLookup(scan => scan.Event);
        return
        [
            .. DoubleFirsts(
                "answers",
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
            $"In {place}, certificate {certificate.Key} was first by scans {string.Join(" and ", events)}."
        );

    private static IEnumerable<Violation> CheckScan(AnsweredScan[] answers, StoredScan[] rows)
    {
        var (id, certificate) = (answers[0].Event, answers[0].Certificate);
        if (!Array.Exists(rows, row => row.Certificate == certificate))
        {
            yield return new Violation(
                ViolationKind.LostWrite,
                $"Scan {id} of certificate {certificate} was answered {answers[0].Outcome} and is not in the log."
            );
        }

        var told = answers.Select(answer => answer.Outcome).Distinct().ToList();
        var kept = rows.Select(row => row.Outcome).Distinct().ToList();
        if (told.Count > 1 || kept.Except(told).Any())
        {
            yield return new Violation(
                ViolationKind.OutcomeChanged,
                $"Scan {id} of certificate {certificate} was answered {string.Join(", then ", told)} and is stored as {string.Join(", ", kept)}."
            );
        }
    }
}

/// <summary>An answer that a client got for a scan; one that is repeated has several.</summary>
/// <param name="Certificate">What was scanned.</param>
/// <param name="Event">The scan's own id, kept when it is handed in again.</param>
/// <param name="Outcome">The answer, as on the wire.</param>
/// <param name="IsOnline">Whether somebody waited for it at the door; false for what was scanned offline and handed in later.</param>
internal sealed record AnsweredScan(Guid Certificate, Guid Event, string Outcome, bool IsOnline)
{
    /// <summary>Who gets it may come in.</summary>
    public const string First = "first";

    /// <summary>No answer at all: the client hands the scan in again.</summary>
    public const string Unconfirmed = "unconfirmed";
}

/// <summary>A scan as the log has it.</summary>
/// <param name="Certificate">What was scanned.</param>
/// <param name="Event">The scan's own id.</param>
/// <param name="Outcome">The decision; <see cref="AnsweredScan.Unconfirmed"/> while there is none.</param>
internal sealed record StoredScan(Guid Certificate, Guid Event, string Outcome);

/// <summary>What must never happen.</summary>
internal enum ViolationKind
{
    /// <summary>An acknowledged scan is not in the log.</summary>
    LostWrite,

    /// <summary>A scan is in the log more than once.</summary>
    StoredTwice,

    /// <summary>Two scans of one certificate were both the first.</summary>
    DoubleFirst,

    /// <summary>A scan was answered in two ways, or not as it is stored.</summary>
    OutcomeChanged,

    /// <summary>A client got neither an answer that it can use nor the request to try again.</summary>
    BadAnswer,

    /// <summary>A client got nothing for as long as a page waits.</summary>
    NoAnswer,
}

/// <summary>Something that must never happen and did.</summary>
/// <param name="Kind">What.</param>
/// <param name="What">The details, for whoever looks for the cause.</param>
internal sealed record Violation(ViolationKind Kind, string What)
{
    public override string ToString() => $"{Kind}: {What}";
}
