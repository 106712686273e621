using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Limits each kind of warning or error to three log entries per minute. Otherwise an outage would flood the log,
/// because every call fails with the same error.
/// </summary>
internal sealed class RepeatedLogLimiter(TimeProvider time)
{
    private const int MaxPerWindow = 3;
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<
        (string Category, LogLevel Level, int Event, Type? Failure),
        (long Since, int Count)
    > _countsByKind = [];

    /// <summary>Returns whether the entry should be written.</summary>
    /// <param name="note">A suffix for the entry, such as " (5 similar entries were suppressed)", or empty.</param>
    public bool ShouldWrite<TState>(in LogEntry<TState> entry, out string note)
    {
        note = "";
        // Never suppress AuditTrail's entries. They hold audit events that could not be stored, and may be the only
        // record of them. SlowRequestReporter has a limit of its own, which leaves room for several routes.
        if (
            entry.LogLevel is not (LogLevel.Warning or LogLevel.Error)
            || entry.Category is "Actors.Api.Auth.AuditTrail" or "Actors.Api.Operations.SlowRequestReporter"
        )
        {
            return true;
        }

        var kind = (entry.Category, entry.LogLevel, entry.EventId.Id, entry.Exception?.GetType());
        lock (_lock)
        {
            if (!_countsByKind.TryGetValue(kind, out var seen) || time.GetElapsedTime(seen.Since) >= s_window)
            {
                note =
                    seen.Count > MaxPerWindow ? $" ({seen.Count - MaxPerWindow} similar entries were suppressed)" : "";
                seen = (time.GetTimestamp(), 0);
            }

            seen.Count++;
            _countsByKind[kind] = seen;
            if (seen.Count == MaxPerWindow)
            {
                note = " (similar entries are suppressed for a minute)";
            }

            return seen.Count <= MaxPerWindow;
        }
    }
}
