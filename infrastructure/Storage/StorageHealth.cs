using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Storage;

/// <summary>Tracks whether the most recent write succeeded, and logs each change.</summary>
public sealed partial class StorageHealth(ILogger? logger = null)
{
    private readonly ILogger _logger = logger ?? NullLogger.Instance;
    private volatile string? _problem;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? Problem => _problem;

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

    [LoggerMessage(Level = LogLevel.Error, Message = "Storage writes are failing: {Problem}")]
    private partial void LogUnhealthy(string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Storage writes have recovered")]
    private partial void LogHealthy();
}
