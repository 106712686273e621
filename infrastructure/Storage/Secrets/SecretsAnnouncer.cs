namespace Actors.Storage;

/// <summary>
/// Logs that secrets are encrypted. A host creates all hosted services before it starts any, so this dependency on the
/// cipher also makes a process with a missing or wrong key fail before it does anything else.
/// </summary>
internal sealed partial class SecretsAnnouncer(SecretCipher cipher, ILogger<SecretsAnnouncer> logger) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (cipher.IsEncrypting)
        {
            LogEncrypted(logger);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Information, Message = "Stored secrets are encrypted with Secrets:Key.")]
    private static partial void LogEncrypted(ILogger logger);
}
