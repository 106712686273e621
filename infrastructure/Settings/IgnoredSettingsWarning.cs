namespace Actors.Settings;

/// <summary>Logs a warning at startup for each configured setting that has no effect.</summary>
/// <param name="settings">
/// Where each setting is configured, such as "The argument --Tally:FanOut", and what to do about it.
/// </param>
internal sealed partial class IgnoredSettingsWarning(
    IReadOnlyList<(string Source, string Advice)> settings,
    ILogger<IgnoredSettingsWarning> logger
) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var (source, advice) in settings)
        {
            LogIgnoredSetting(logger, source, advice);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Source} has no effect. {Advice}")]
    private static partial void LogIgnoredSetting(ILogger logger, string source, string advice);
}
