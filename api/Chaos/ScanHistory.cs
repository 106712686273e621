using System.Collections.Concurrent;

namespace Actors.Api.Chaos;

/// <summary>Collects the responses and failures that the simulated readers observe. It is thread-safe.</summary>
internal sealed class ScanHistory
{
    private readonly ConcurrentQueue<ObservedScan> _responses = new();
    private readonly ConcurrentQueue<Violation> _violations = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private long _requestCount;

    /// <summary>The scan responses received so far, except those with the outcome "unconfirmed".</summary>
    public IReadOnlyCollection<ObservedScan> Responses => _responses;

    /// <summary>The number of requests sent, including retries.</summary>
    public long RequestCount => Volatile.Read(ref _requestCount);

    /// <summary>The time and reason of each failed request.</summary>
    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>Tracks the longest time that any reader went without an acknowledged scan.</summary>
    public GapTracker Gaps { get; } = new();

    public void CountRequest() => Interlocked.Increment(ref _requestCount);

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

    /// <summary>
    /// Compares the responses with the scan log and returns all violations. The caller must have read <paramref
    /// name="log"/> after the last response arrived.
    /// </summary>
    public ImmutableArray<Violation> FindViolations(IEnumerable<(Guid Certificate, Guid Event, string Outcome)> log) =>
        [
            .. HistoryChecker.FindViolations(
                _responses,
                [.. log.Select(row => new StoredScan(row.Certificate, row.Event, row.Outcome))]
            ),
            .. _violations,
        ];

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
            errors, timeouts {Count(ViolationKind.BadResponse) + Count(ViolationKind.NoResponse), 9}
            longest gap      {longestGap.TotalSeconds, 9:0.00} s
            """;
        return string.Join(
            '\n',
            violations
                .Take(Shown)
                .Select(violation => violation.ToString())
                .Concat(Failures.Take(Shown))
                .Prepend(totals)
        );

        int Count(ViolationKind kind) => violations.Count(violation => violation.Kind == kind);
    }
}
