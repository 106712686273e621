namespace Actors.Api.Auth;

/// <summary>
/// Limits how many rows a flood of similar events adds to the audit log. Events above the limit are only counted. Each
/// count is later written as one summary row.
/// </summary>
/// <remarks>
/// Each <i>kind</i> of event, such as one caller's requests to one route, has its own limit. A flood of one kind
/// therefore cannot hide another. Even above the limit, the first event from each of up to 20 <i>sources</i> is
/// written. A source is an IP address together with the id of the record that it accessed.
/// </remarks>
/// <param name="maxRowsPerKind">How many events of one kind get their own rows in each counting period.</param>
/// <param name="maxKinds">
/// How many kinds of event get a limit of their own. Events of any further kinds share one limit per status code.
/// </param>
internal sealed class AuditRateLimiter(int maxRowsPerKind, int maxKinds)
{
    private const int MaxSources = 20;

    private readonly Lock _lock = new();
    private readonly Dictionary<AuditEvent, Period> _periods = [];

    /// <summary>
    /// Returns true if the event should get its own audit row. Otherwise counts the event for a later summary row and
    /// returns false.
    /// </summary>
    /// <param name="kind">
    /// The event with its varying details removed. For example, the route template replaces the path.
    /// </param>
    /// <param name="subject">The id of the record that was accessed, or empty.</param>
    /// <param name="canWrite">False to always count the event instead of writing it.</param>
    public bool ShouldWrite(AuditEvent kind, string subject, bool canWrite, DateTimeOffset now)
    {
        lock (_lock)
        {
            var period = GetOrAddPeriod(kind, now);
            var source = new Source(kind.Address, subject);
            var isFirst = period.Sources.Count < MaxSources && period.Sources.TryAdd(source, null);
            if (canWrite && (isFirst || period.WrittenCount < maxRowsPerKind))
            {
                period.WrittenCount++;
                return true;
            }

            if (!period.Sources.ContainsKey(source))
            {
                var address = period.Sources.Count < 2 * MaxSources ? kind.Address : "";
                source = new Source(address, Subject: "");
            }

            var repeats = period.Sources.GetValueOrDefault(source) ?? new CountedEvents(Count: 0, now, now);
            period.Sources[source] = repeats with { Count = repeats.Count + 1, Last = now };
            return false;
        }
    }

    /// <summary>Ends the counting periods that began before the given time, and returns their summary rows.</summary>
    public List<AuditEvent> TakeSummaries(DateTimeOffset startedBefore, DateTimeOffset now)
    {
        var summaries = new List<AuditEvent>();
        lock (_lock)
        {
            foreach (var (kind, period) in _periods.Where(entry => entry.Value.Start < startedBefore).ToList())
            {
                // Carry the summarized sources over to the next period. Otherwise each would look new there, and its
                // next event would be written even above the limit.
                var next = new Period(now);
                foreach (var (source, repeats) in period.Sources.Where(entry => entry.Value is not null))
                {
                    summaries.Add(Summarize(kind, source, repeats!));
                    next.Sources.Add(source, null);
                }

                _periods[kind] = next;
                if (next.Sources.Count == 0)
                {
                    _periods.Remove(kind);
                }
            }
        }

        return summaries;
    }

    private static AuditEvent Summarize(AuditEvent kind, Source source, CountedEvents repeats)
    {
        var count = $"{repeats.Count} more from {repeats.First:u} to {repeats.Last:u}";
        var about = $"{kind.About} {source.Subject}".Trim();
        return kind with { Address = source.Address, About = about.Length > 0 ? $"{count}: {about}" : count };
    }

    private Period GetOrAddPeriod(AuditEvent kind, DateTimeOffset now)
    {
        var key = kind with { Address = "", What = AuditWriter.Sanitize(kind.What) };
        if (_periods.Count >= maxKinds && !_periods.ContainsKey(key))
        {
            key = new AuditEvent(Who: "", Address: "", "other events", About: "", kind.Outcome);
        }

        if (!_periods.TryGetValue(key, out var period))
        {
            period = new Period(now);
            _periods.Add(key, period);
        }

        return period;
    }

    private sealed record Source(string Address, string Subject);

    private sealed record CountedEvents(long Count, DateTimeOffset First, DateTimeOffset Last);

    private sealed class Period(DateTimeOffset start)
    {
        public DateTimeOffset Start => start;

        public int WrittenCount { get; set; }

        /// <summary>
        /// For each source seen in this period, the events that were counted instead of written, or null if there were
        /// none.
        /// </summary>
        public Dictionary<Source, CountedEvents?> Sources { get; } = [];
    }
}
