namespace Actors.Silo.Hosting;

/// <summary>Retries the client's initial connection until a silo is available. By default, Orleans gives up.</summary>
internal sealed partial class RetryForeverFilter(ILogger<RetryForeverFilter> logger) : IClientConnectionRetryFilter
{
    private bool _isLogged;

    public async Task<bool> ShouldRetryConnectionAttempt(Exception exception, CancellationToken cancellationToken)
    {
        if (!_isLogged)
        {
            _isLogged = true;
            LogWaiting(logger, exception.Message);
        }

        await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, cancellationToken);
        return true;
    }

    [LoggerMessage(EventId = 2, Level = LogLevel.Warning, Message = "Waiting for a silo to become available: {Reason}")]
    private static partial void LogWaiting(ILogger logger, string reason);
}
