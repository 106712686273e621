using System.Collections.Concurrent;

namespace Actors.Api.Chaos;

/// <summary>A thread-safe record of the responses and failures that load clients observe.</summary>
internal sealed class ScanHistory
{
    private readonly ConcurrentQueue<ObservedScan> _responses = new();
    private readonly ConcurrentQueue<Violation> _violations = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private long _requests;

    /// <summary>The confirmed responses to scans that have been received so far.</summary>
    public IReadOnlyCollection<ObservedScan> Responses => _responses;

    /// <summary>The number of requests sent, including retries.</summary>
    public long Requests => Volatile.Read(ref _requests);

    /// <summary>The time and reason of each failed request.</summary>
    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>Tracks the time between consecutive acknowledgements for each reader.</summary>
    public GapTracker Gaps { get; } = new();

    public void CountRequest() => Interlocked.Increment(ref _requests);

    /// <summary>Records a failed request.</summary>
    /// <param name="violation">The kind of violation, or null if the failure is acceptable during an outage.</param>
    public void RecordFailure(string reason, ViolationKind? violation = null)
    {
        _failures.Enqueue($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff}Z {reason}");
        if (violation is { } kind)
        {
            _violations.Enqueue(new Violation(kind, reason));
        }
    }

    /// <summary>Records the response to a scan. Returns false, and records nothing, if it is unconfirmed.</summary>
    public bool RecordResponse(ObservedScan response)
    {
        if (response.Outcome == ObservedScan.Unconfirmed)
        {
            return false;
        }

        _responses.Enqueue(response);
        return true;
    }

    /// <summary>
    /// Compares the responses with the scan log and returns all violations. Read the log after the last response has
    /// arrived.
    /// </summary>
    public ImmutableArray<Violation> Check(IEnumerable<(Guid Certificate, Guid Event, string Outcome)> log) =>
        [
            .. HistoryChecker.Check(
                _responses,
                [.. log.Select(row => new StoredScan(row.Certificate, row.Event, row.Outcome))]
            ),
            .. _violations,
        ];

    /// <summary>Formats the totals and the first few violations and failures.</summary>
    public string Report(ImmutableArray<Violation> violations, TimeSpan longestGap)
    {
        const int Shown = 10;
        var totals = $"""
            requests         {Requests, 9}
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
