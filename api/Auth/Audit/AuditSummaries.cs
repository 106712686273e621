namespace Actors.Api.Auth;

/// <summary>
/// Counts repeated audit events by kind, so that a flood takes bounded memory and few rows.
/// Each kind has its own allowance, so a flood of one kind cannot hide an event of another.
/// </summary>
/// <param name="allowance">
/// The number of events of one kind that are written per period. The first event of each source is written regardless.
/// </param>
/// <param name="maxKinds">The number of kinds to track. Further kinds are counted together, by outcome.</param>
internal sealed class AuditSummaries(int allowance, int maxKinds)
{
    private const int MaxSources = 20;

    private readonly Lock _lock = new();
    private readonly Dictionary<AuditEvent, Period> _periods = [];

    /// <summary>Returns true if the caller must write the event. Otherwise it has been counted for a summary.</summary>
    /// <param name="kind">The event without the parts that vary, such as its path.</param>
    /// <param name="subject">The record that was accessed, or empty. With the address it forms the source.</param>
    /// <param name="canWrite">False to always count the event instead of writing it.</param>
    public bool Admit(AuditEvent kind, string subject, bool canWrite, DateTimeOffset now)
    {
        lock (_lock)
        {
            var period = GetOrAddPeriod(kind, now);
            var source = new Source(kind.Address, subject);
            var isFirst = period.Sources.Count < MaxSources && period.Sources.TryAdd(source, null);
            if (canWrite && (isFirst || period.Written < allowance))
            {
                period.Written++;
                return true;
            }

            if (!period.Sources.ContainsKey(source))
            {
                var address = period.Sources.Count < 2 * MaxSources ? kind.Address : "";
                source = new Source(address, Subject: "");
            }

            var repeats = period.Sources.GetValueOrDefault(source) ?? new Repeats(Count: 0, now, now);
            period.Sources[source] = repeats with { Count = repeats.Count + 1, Last = now };
            return false;
        }
    }

    /// <summary>Closes the periods that began before the given time and returns their summaries.</summary>
    public List<AuditEvent> Take(DateTimeOffset startedBefore, DateTimeOffset now)
    {
        var summaries = new List<AuditEvent>();
        lock (_lock)
        {
            foreach (var (kind, period) in _periods.Where(entry => entry.Value.Start < startedBefore).ToList())
            {
                // Sources that repeat stay known, so that a page that keeps polling adds one row in each period.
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

    private static AuditEvent Summarize(AuditEvent kind, Source source, Repeats repeats)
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

    private sealed record Repeats(long Count, DateTimeOffset First, DateTimeOffset Last);

    private sealed class Period(DateTimeOffset start)
    {
        public DateTimeOffset Start => start;

        public int Written { get; set; }

        /// <summary>The events of each source that were only counted; null if there are none.</summary>
        public Dictionary<Source, Repeats?> Sources { get; } = [];
    }
}
