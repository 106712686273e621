using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Storage;

/// <summary>Tracks whether the most recent write succeeded and whether a file is damaged, and logs changes.</summary>
public sealed partial class StorageHealth(ILogger? logger = null)
{
    private readonly ILogger _logger = logger ?? NullLogger.Instance;
    private volatile string? _problem;
    private int _isDamaged;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? Problem => _problem;

    /// <summary>
    /// Whether a file of the embedded database is damaged. Only a restore ends that, so it is never reset.
    /// </summary>
    public bool IsDamaged => Volatile.Read(ref _isDamaged) == 1;

    /// <summary>The waits for the database. They are in real time, also in tests with a fake clock.</summary>
    public DatabaseWaits Waits { get; } = new(TimeProvider.System);

    /// <summary>Remembers the damage that a failure reveals, and returns the failure.</summary>
    public IOException Observe(IOException failure)
    {
        if (failure is DatabaseDamagedException && Interlocked.Exchange(ref _isDamaged, 1) == 0)
        {
            LogDamaged(failure.InnerException?.Message);
        }

        return failure;
    }

    public void Report(string? problem)
    {
        if (problem is null && _problem is not null)
        {
            LogHealthy();
        }
        else if (problem is not null && _problem is null)
        {
            LogUnhealthy(problem);
        }

        _problem = problem;
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "The database is damaged. Restore a backup, as the status page describes. {Cause}"
    )]
    private partial void LogDamaged(string? cause);

    [LoggerMessage(Level = LogLevel.Error, Message = "Storage writes are failing: {Problem}")]
    private partial void LogUnhealthy(string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Storage writes have recovered")]
    private partial void LogHealthy();
}
