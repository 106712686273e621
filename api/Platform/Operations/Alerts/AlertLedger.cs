namespace Actors.Api.Operations;

/// <summary>Decides when a finding is announced, and when the end of an error is. It does no I/O.</summary>
/// <param name="announced">The findings that an earlier run of this process announced, and that had not ended.</param>
internal sealed class AlertLedger(IEnumerable<Alert> announced, TimeProvider time)
{
    /// <summary>How long an error must last, or be gone. A restart or a failover is over sooner.</summary>
    private static readonly TimeSpan s_delay = TimeSpan.FromSeconds(25);

    /// <summary>After a start, some errors show only when their job has run again.</summary>
    private static readonly TimeSpan s_delayAfterStart = TimeSpan.FromSeconds(55);

    /// <summary>
    /// An error that returns within this time must stay away as long, so that it cannot flood a mailbox.
    /// </summary>
    private static readonly TimeSpan s_relapsePeriod = TimeSpan.FromHours(1);

    /// <summary>How long a warning must last. A queue that is merely behind has caught up by then.</summary>
    private static readonly TimeSpan s_warningDelay = TimeSpan.FromMinutes(5);

    /// <summary>How long a warning must be gone before it counts as a new one.</summary>
    private static readonly TimeSpan s_warningEndDelay = TimeSpan.FromDays(1);

    private readonly Dictionary<string, long> _endedTimestamps = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Entry> _entries = announced.ToDictionary(
        alert => alert.Key,
        alert => new Entry(alert, time.GetTimestamp(), s_delayAfterStart) { IsAnnounced = true },
        StringComparer.Ordinal
    );

    public IEnumerable<Alert> Announced =>
        _entries.Values.Where(entry => entry.IsAnnounced).Select(entry => entry.Alert);

    /// <summary>Returns the notices that are due. They stay due until <see cref="MarkSent"/> is called.</summary>
    /// <param name="errors">The errors and warnings of the latest report.</param>
    /// <param name="isComplete">Whether every check could be made. If not, a missing error has not ended.</param>
    public List<AlertNotice> Update(IEnumerable<Alert> errors, bool isComplete)
    {
        var timestamp = time.GetTimestamp();
        var current = errors.DistinctBy(alert => alert.Key).ToDictionary(alert => alert.Key, StringComparer.Ordinal);
        foreach (var alert in current.Values.Where(alert => !_entries.ContainsKey(alert.Key)))
        {
            var isRelapse =
                _endedTimestamps.Remove(alert.Key, out var ended) && time.GetElapsedTime(ended) < s_relapsePeriod;
            _entries[alert.Key] = new Entry(alert, timestamp, isRelapse ? s_relapsePeriod : s_delay);
        }

        var notices = new List<AlertNotice>();
        foreach (var entry in _entries.Values.ToList())
        {
            if (current.TryGetValue(entry.Alert.Key, out var alert))
            {
                entry.SeenTimestamp = timestamp;
                var delay = alert.IsWarning ? s_warningDelay : s_delay;
                if (!entry.IsAnnounced && time.GetElapsedTime(entry.FirstTimestamp) >= delay)
                {
                    notices.Add(new(alert, HasEnded: false));
                }
            }
            else if (!entry.IsAnnounced)
            {
                _entries.Remove(entry.Alert.Key);
            }
            else if (!isComplete)
            {
                entry.SeenTimestamp = timestamp;
            }
            else if (entry.Alert.IsWarning)
            {
                if (time.GetElapsedTime(entry.SeenTimestamp) >= s_warningEndDelay)
                {
                    _entries.Remove(entry.Alert.Key);
                }
            }
            else if (time.GetElapsedTime(entry.SeenTimestamp) >= entry.EndDelay)
            {
                notices.Add(new(entry.Alert, HasEnded: true));
            }
        }

        return notices;
    }

    public void MarkSent(AlertNotice notice)
    {
        var key = notice.Alert.Key;
        if (notice.HasEnded)
        {
            _entries.Remove(key);
            _endedTimestamps[key] = time.GetTimestamp();
        }
        else
        {
            _entries[key].IsAnnounced = true;
        }
    }

    private sealed record Entry(Alert Alert, long FirstTimestamp, TimeSpan EndDelay)
    {
        public long SeenTimestamp { get; set; } = FirstTimestamp;

        public bool IsAnnounced { get; set; }
    }
}

/// <summary>An error or a warning of the status page, in the organisation's language.</summary>
/// <param name="Key">Equal for findings of the same kind, unless they are warnings about different pages.</param>
internal sealed record Alert(
    string Key,
    string Message,
    string? Remedy = null,
    string? Detail = null,
    bool IsWarning = false
)
{
    public static Alert From(Finding finding, Language language)
    {
        var isWarning = finding.Level is FindingLevel.Warning;
        var key = $"{finding.Subject}: {finding.Kind}";
        if (isWarning)
        {
            // Each key or series that ends gets its own email. The hash keeps its name out of the stored keys.
            var page = IsPage(finding.Detail) ? finding.Detail! : "";
            key += $" {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(page)), 0, 8)}";
        }

        return new(
            key,
            finding.Message.GetText(language),
            finding.Remedy?.GetText(language),
            finding.Detail,
            isWarning
        );
    }

    public static bool IsPage(string? detail) => detail?.StartsWith("/console", StringComparison.Ordinal) is true;
}

/// <summary>The start or the end of an error.</summary>
internal sealed record AlertNotice(Alert Alert, bool HasEnded);
