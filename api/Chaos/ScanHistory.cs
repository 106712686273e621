using System.Collections.Concurrent;

namespace Actors.Api.Chaos;

/// <summary>What clients saw, written down as it happens by any number of them.</summary>
internal sealed class ScanHistory
{
    private readonly ConcurrentQueue<AnsweredScan> _answers = new();
    private readonly ConcurrentQueue<Violation> _badAnswers = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private long _requests;

    /// <summary>Every acknowledgement so far.</summary>
    public IReadOnlyCollection<AnsweredScan> Answers => _answers;

    /// <summary>Requests made, repeated ones included.</summary>
    public long Requests => Volatile.Read(ref _requests);

    /// <summary>When and why a request had to be sent again.</summary>
    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>How long each door goes between two acknowledgements.</summary>
    public Gaps Gaps { get; } = new();

    public void CountRequest() => Interlocked.Increment(ref _requests);

    /// <param name="violation">What it is, unless it is a failure that an outage may cause.</param>
    public void Fail(string why, ViolationKind? violation = null)
    {
        _failures.Enqueue($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff}Z {why}");
        if (violation is { } kind)
        {
            _badAnswers.Enqueue(new Violation(kind, why));
        }
    }

    /// <summary>A scan was answered; true when that is an acknowledgement.</summary>
    public bool Answer(AnsweredScan answer)
    {
        if (answer.Outcome == AnsweredScan.Unconfirmed)
        {
            return false;
        }

        _answers.Enqueue(answer);
        return true;
    }

    /// <summary>Everything that went wrong, compared with the log as it is after the last answer.</summary>
    public ImmutableArray<Violation> Check(IEnumerable<(Guid Certificate, Guid Event, string Outcome)> log) =>
        [
            .. HistoryChecker.Check(
                _answers,
                [.. log.Select(row => new StoredScan(row.Certificate, row.Event, row.Outcome))]
            ),
            .. _badAnswers,
        ];

    /// <summary>The totals, and the first few of what went wrong.</summary>
    public string Report(ImmutableArray<Violation> violations, TimeSpan longestGap)
    {
        const int Shown = 10;
        var totals = $"""
            requests         {Requests, 9}
            failed requests  {Failures.Count, 9}
            acknowledged     {Answers.DistinctBy(answer => answer.Event).Count(), 9}
            lost             {Count(ViolationKind.LostWrite), 9}
            first twice      {Count(ViolationKind.DoubleFirst), 9}
            stored twice     {Count(ViolationKind.StoredTwice), 9}
            changed answers  {Count(ViolationKind.OutcomeChanged), 9}
            bad or no answer {Count(ViolationKind.BadAnswer) + Count(ViolationKind.NoAnswer), 9}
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

/// <summary>The longest that anybody went without, of any number who are served again and again.</summary>
internal sealed class Gaps
{
    private readonly ConcurrentDictionary<object, DateTimeOffset> _served = new();
    private readonly Lock _lock = new();
    private Gap _longest = Gap.None;

    /// <summary>Somebody is served now.</summary>
    public void Served(object client)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (_served.TryGetValue(client, out var before))
        {
            Lengthen(new Gap(client, before, now));
        }

        _served[client] = now;
    }

    /// <summary>Whether everybody was served after this time.</summary>
    public bool AllServedSince(DateTimeOffset time) => _served.Values.All(served => served > time);

    /// <summary>The longest since this was last asked, of those that go on included.</summary>
    public Gap TakeLongest()
    {
        var now = TimeProvider.System.GetUtcNow();
        foreach (var (client, before) in _served)
        {
            Lengthen(new Gap(client, before, now));
        }

        lock (_lock)
        {
            var longest = _longest;
            _longest = Gap.None;
            return longest;
        }
    }

    private void Lengthen(Gap gap)
    {
        lock (_lock)
        {
            _longest = gap.Length > _longest.Length ? gap : _longest;
        }
    }
}

/// <summary>A time in which somebody went without.</summary>
internal sealed record Gap(object Client, DateTimeOffset From, DateTimeOffset To)
{
    internal static readonly Gap None = new("nobody", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch);

    public TimeSpan Length => To - From;

    public override string ToString() => $"{Client} from {From:HH:mm:ss.fff} to {To:HH:mm:ss.fff}";
}
