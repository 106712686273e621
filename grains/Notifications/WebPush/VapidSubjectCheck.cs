namespace Actors.Notifications;

/// <summary>
/// Logs a warning at startup if the operator's contact address (<c>Push:Subject</c>) is not public. Apple's
/// push service then rejects every message, which is hard to diagnose without the warning.
/// </summary>
internal sealed partial class VapidSubjectCheck(IOptions<PushOptions> settings, ILogger<VapidSubjectCheck> logger)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Value.Subject is { } subject && !VapidSubject.HasPublicDomain(VapidSubject.Normalise(subject)))
        {
            LogSubjectNotPublic(logger, subject);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push:Subject is {Subject}, which is not a public address, so Apple's push service will reject all "
            + "messages. Use an address on a public domain."
    )]
    private static partial void LogSubjectNotPublic(ILogger logger, string subject);
}
