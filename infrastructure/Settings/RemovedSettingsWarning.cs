namespace Actors.Settings;

/// <summary>Logs a warning at startup for each removed setting that is still configured.</summary>
/// <param name="sources">Where each setting is configured, such as "The argument --Tally:FanOut".</param>
internal sealed partial class RemovedSettingsWarning(
    IReadOnlyList<string> sources,
    ILogger<RemovedSettingsWarning> logger
) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var source in sources)
        {
            LogRemovedSetting(logger, source);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Source} has no effect, because this setting no longer exists. Remove it."
    )]
    private static partial void LogRemovedSetting(ILogger logger, string source);
}
