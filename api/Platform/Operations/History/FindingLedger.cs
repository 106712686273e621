namespace Actors.Api.Operations;

/// <summary>
/// Turns the successive status reports of this process into periods, and holds them until they are stored. It does no
/// I/O, so it also sees what happens while the database is down.
/// </summary>
internal sealed class FindingLedger
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Entry> _open = new(StringComparer.Ordinal);
    private readonly List<FindingPeriod> _ended = [];
    private DateTimeOffset? _completeAt;

    /// <summary>The time of the latest report in which every check could be made, or null.</summary>
    public DateTimeOffset? CompleteAt
    {
        get
        {
            lock (_lock)
            {
                return _completeAt;
            }
        }
    }

    public void Observe(StatusReport status)
    {
        var current = ListEntries(status);
        lock (_lock)
        {
            foreach (var (key, open) in _open.ToList())
            {
                // Without the database, most checks report nothing, which does not mean that their findings have ended.
                if (!current.ContainsKey(key) && status.Stored is not null)
                {
                    _open.Remove(key);
                    var end = open.HasExactTimes ? open.Period.SeenAt : status.At;
                    _ended.Add(open.Period with { SeenAt = end, HasEnded = true });
                }
            }

            foreach (var (key, entry) in current)
            {
                _open[key] = _open.TryGetValue(key, out var open)
                    ? open with
                    {
                        Period = entry.Period with { StartedAt = open.Period.StartedAt },
                        IsSaved = open.IsSaved && (!open.HasExactTimes || open.Period.SeenAt == entry.Period.SeenAt),
                    }
                    : entry;
            }

            _ended.RemoveRange(0, Math.Max(0, _ended.Count - FindingPeriodStore.MaxCount));
            _completeAt = status.Stored is null ? _completeAt : status.At;
        }
    }

    /// <summary>Returns the periods that have begun or ended since they were last stored, oldest first.</summary>
    /// <param name="withLasting">Whether to add those that merely go on.</param>
    public List<FindingPeriod> ListUnsaved(bool withLasting)
    {
        lock (_lock)
        {
            return [.. _ended, .. _open.Values.Where(open => withLasting || !open.IsSaved).Select(open => open.Period)];
        }
    }

    public void MarkSaved(List<FindingPeriod> periods)
    {
        lock (_lock)
        {
            _ended.RemoveAll(periods.Contains);
            foreach (var (key, open) in _open.Where(item => periods.Contains(item.Value.Period)).ToList())
            {
                _open[key] = open with { IsSaved = true };
            }
        }
    }

    private static Dictionary<string, Entry> ListEntries(StatusReport status) =>
        status
            .Checks.Where(status.Shows)
            .SelectMany(check => check.Evaluate(status), (check, finding) => CreateEntry(check, finding, status.At))
            .Where(entry => entry.Period.Level is not FindingLevel.Ok)
            .DistinctBy(GetIdentity, StringComparer.Ordinal)
            .ToDictionary(GetIdentity, StringComparer.Ordinal);

    /// <summary>A finding that states another start is a new one, even if no report lay between the two.</summary>
    private static string GetIdentity(Entry entry) =>
        entry.HasExactTimes ? $"{entry.Period.Key} {entry.Period.StartedAt.UtcTicks}" : entry.Period.Key;

    /// <remarks>
    /// No erasure reaches the history, and all staff can read it. It therefore gets no name of a record, and no details
    /// except the route templates of requests.
    /// </remarks>
    private static Entry CreateEntry(StatusCheck check, Finding finding, DateTimeOffset now)
    {
        var kind = Encoding.UTF8.GetBytes($"{finding.Subject} {finding.Level} {finding.Kind}");
        var period = new FindingPeriod(
            Convert.ToHexStringLower(SHA256.HashData(kind), 0, 8),
            finding.Subject,
            finding.Level,
            check.KeepsNames ? finding.Message : finding.MessageWithoutNames ?? finding.Message,
            finding.Subject is StatusSubjects.Requests ? finding.Detail : null,
            finding.Since ?? now,
            finding.Until ?? now,
            HasEnded: false
        );
        return new Entry(period, HasExactTimes: finding.Since is not null, IsSaved: false);
    }

    private sealed record Entry(FindingPeriod Period, bool HasExactTimes, bool IsSaved);
}
