using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Limits each kind of warning or error to three log entries per minute. During an outage, every call fails with the
/// same error.
/// </summary>
internal sealed class RepeatLimiter(TimeProvider time)
{
    private const int MaxPerWindow = 3;
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<
        (string Category, LogLevel Level, int Event, Type? Failure),
        (long Since, int Count)
    > _seen = [];

    /// <summary>Returns whether the entry should be written.</summary>
    /// <param name="note">Text to append to the entry about suppressed entries, or empty.</param>
    public bool ShouldWrite<TState>(in LogEntry<TState> entry, out string note)
    {
        note = "";
        // Never suppress audit events that could not be stored, because this log is their only record.
        if (
            entry.LogLevel is not (LogLevel.Warning or LogLevel.Error)
            || entry.Category is "Actors.Api.Auth.AuditTrail"
        )
        {
            return true;
        }

        var kind = (entry.Category, entry.LogLevel, entry.EventId.Id, entry.Exception?.GetType());
        lock (_lock)
        {
            if (!_seen.TryGetValue(kind, out var seen) || time.GetElapsedTime(seen.Since) >= s_window)
            {
                note =
                    seen.Count > MaxPerWindow ? $" ({seen.Count - MaxPerWindow} similar entries were suppressed)" : "";
                seen = (time.GetTimestamp(), 0);
            }

            seen.Count++;
            _seen[kind] = seen;
            if (seen.Count == MaxPerWindow)
            {
                note = " (similar entries are suppressed for a minute)";
            }

            return seen.Count <= MaxPerWindow;
        }
    }
}
