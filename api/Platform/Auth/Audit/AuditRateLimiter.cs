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
    private readonly Dictionary<Key, Period> _periods = [];

    /// <summary>
    /// Returns true if the event should get its own audit row. Otherwise counts the event for a later summary row and
    /// returns false.
    /// </summary>
    /// <param name="kind">
    /// The event with its varying details removed. For example, the route template replaces the path.
    /// </param>
    /// <param name="subject">The id of the record that was accessed, or empty.</param>
    /// <param name="canWrite">False to always count the event instead of writing it.</param>
    public bool ShouldWrite(AuditEvent kind, AuditDetails subject, bool canWrite, DateTimeOffset now)
    {
        lock (_lock)
        {
            var period = GetOrAddPeriod(kind, now);
            var source = new Source(kind.Address, subject.Text);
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
                subject = AuditDetails.None;
            }

            var repeats = period.Sources.GetValueOrDefault(source) ?? new CountedEvents(subject, Count: 0, now, now);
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
            foreach (var (key, period) in _periods.Where(entry => entry.Value.Start < startedBefore).ToList())
            {
                // Carry the summarized sources over to the next period. Otherwise each would look new there, and its
                // next event would be written even above the limit.
                var next = new Period(period.Kind, now);
                foreach (var (source, repeats) in period.Sources.Where(entry => entry.Value is not null))
                {
                    summaries.Add(Summarize(period.Kind, source, repeats!));
                    next.Sources.Add(source, null);
                }

                _periods[key] = next;
                if (next.Sources.Count == 0)
                {
                    _periods.Remove(key);
                }
            }
        }

        return summaries;
    }

    private static AuditEvent Summarize(AuditEvent kind, Source source, CountedEvents repeats)
    {
        var count = $"{repeats.Count} more from {repeats.First:u} to {repeats.Last:u}";
        var collection = AuditDetails.FromString(kind.About);
        var details = AuditDetails.Join(" ", new[] { collection, repeats.Subject }.Where(part => part.Text.Length > 0));
        var prefix = AuditDetails.Technical(details.Text.Length > 0 ? $"{count}: " : count);
        return (prefix + details).ApplyTo(kind with { Address = source.Address, Repeats = repeats.Count });
    }

    private static Key GetKey(AuditEvent kind) => new(kind.Action, kind.Who, kind.What, kind.About, kind.Outcome);

    private Period GetOrAddPeriod(AuditEvent kind, DateTimeOffset now)
    {
        kind = kind with { What = AuditWriter.Sanitize(kind.What) };
        if (_periods.Count >= maxKinds && !_periods.ContainsKey(GetKey(kind)))
        {
            kind = new AuditEvent(PlatformAudit.Other, who: "", address: "", "other events", about: "", kind.Outcome);
        }

        var key = GetKey(kind);
        if (!_periods.TryGetValue(key, out var period))
        {
            period = new Period(kind, now);
            _periods.Add(key, period);
        }

        return period;
    }

    private sealed record Key(string Action, string Who, string What, string About, string Outcome);

    private sealed record Source(string Address, string Subject);

    private sealed record CountedEvents(AuditDetails Subject, long Count, DateTimeOffset First, DateTimeOffset Last);

    private sealed class Period(AuditEvent kind, DateTimeOffset start)
    {
        public AuditEvent Kind => kind;

        public DateTimeOffset Start => start;

        public int WrittenCount { get; set; }

        /// <summary>
        /// For each source seen in this period, the events that were counted instead of written, or null if there were
        /// none.
        /// </summary>
        public Dictionary<Source, CountedEvents?> Sources { get; } = [];
    }
}
