using System.Collections.Concurrent;

namespace Actors.SystemKit;

/// <summary>Collects the responses and failures that the simulated readers observe. It is thread-safe.</summary>
internal sealed class ScanHistory
{
    private readonly ConcurrentDictionary<Guid, SimulatedScan> _sent = new();
    private readonly ConcurrentQueue<ObservedScan> _responses = new();
    private readonly ConcurrentQueue<Violation> _violations = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private long _requestCount;

    /// <summary>The scans sent so far, by event ID, whether or not they were acknowledged.</summary>
    public IReadOnlyDictionary<Guid, SimulatedScan> Sent => _sent;

    /// <summary>The scan responses received so far, except those with the outcome "unconfirmed".</summary>
    public IReadOnlyCollection<ObservedScan> Responses => _responses;

    /// <summary>The number of requests sent, including retries.</summary>
    public long RequestCount => Volatile.Read(ref _requestCount);

    /// <summary>The time and reason of each failed request.</summary>
    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>Tracks the longest time that any reader went without an acknowledged scan.</summary>
    public GapTracker Gaps { get; } = new();

    public void CountRequest() => Interlocked.Increment(ref _requestCount);

    public void RecordSent(SimulatedScan scan) => _sent[scan.Event] = scan;

    /// <summary>Records a failed request.</summary>
    /// <param name="violation">
    /// The invariant that the failure violates, or null if the failure is expected during an outage.
    /// </param>
    public void RecordFailure(string reason, ViolationKind? violation = null)
    {
        _failures.Enqueue($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff}Z {reason}");
        if (violation is { } kind)
        {
            _violations.Enqueue(new Violation(kind, reason));
        }
    }

    /// <summary>
    /// Records the response to a scan. If its outcome is "unconfirmed", records nothing and returns false.
    /// </summary>
    public bool RecordResponse(ObservedScan response)
    {
        if (response.Outcome == ObservedScan.UnconfirmedOutcome)
        {
            return false;
        }

        _responses.Enqueue(response);
        return true;
    }

    /// <summary>Compares the responses with the scan log and returns all violations.</summary>
    /// <param name="log">Every scan in the order of the log, read after the last response arrived.</param>
    /// <param name="rules">The campaign's entry rules, or null if it has no zones.</param>
    public ImmutableArray<Violation> FindViolations(IReadOnlyCollection<StoredScan> log, TestRules? rules = null)
    {
        if (rules is null)
        {
            return [.. HistoryChecker.FindViolations(_responses, log), .. _violations];
        }

        return
        [
            .. HistoryChecker.CheckDurability(_responses, log),
            .. new AdmissionChecker(rules, _sent, log).CheckAnswers(),
            .. _violations,
        ];
    }

    /// <summary>Formats the totals and the first few violations and failures.</summary>
    public string FormatReport(ImmutableArray<Violation> violations, TimeSpan longestGap)
    {
        const int Shown = 10;
        var totals = $"""
            requests         {RequestCount, 9}
            failed requests  {Failures.Count, 9}
            acknowledged     {Responses.DistinctBy(response => response.Event).Count(), 9}
            lost             {Count(ViolationKind.LostWrite), 9}
            admitted twice   {Count(ViolationKind.DoubleFirst), 9}
            stored twice     {Count(ViolationKind.StoredTwice), 9}
            changed outcomes {Count(ViolationKind.OutcomeChanged), 9}
            wrong answers    {Count(ViolationKind.WrongAnswer), 9}
            wrong counts     {Count(ViolationKind.WrongCount), 9}
            wrong conflicts  {Count(ViolationKind.WrongConflict), 9}
            errors, timeouts {Count(ViolationKind.BadResponse) + Count(ViolationKind.NoResponse), 9}
            longest gap      {longestGap.TotalSeconds, 9:0.00} s
            """;
        return string.Join(
            '\n',
            violations
                .Take(Shown)
                .Select(violation => violation.ToString())
                .Concat(Failures.Take(Shown))
                .Prepend(totals + FormatAnswerCounts())
        );

        int Count(ViolationKind kind) => violations.Count(violation => violation.Kind == kind);
    }

    /// <summary>Formats how often each answer was given, to show which rules the test has exercised.</summary>
    private string FormatAnswerCounts()
    {
        var counts = _responses
            .Where(response => response.Answer is not null)
            .DistinctBy(response => response.Event)
            .CountBy(response => response.Answer!)
            .OrderByDescending(count => count.Value)
            .Select(count => $"{count.Value} {count.Key}")
            .ToList();
        return counts.Count == 0 ? "" : $"\nanswers: {string.Join(", ", counts)}";
    }
}
