using Actors.Jobs;
using Actors.Operations;

namespace Actors.Storage;

/// <summary>Checks <c>Secrets:Key</c> at startup, and carries out a change of that setting.</summary>
/// <remarks>Every step is idempotent. If a process dies halfway, the next start completes the change.</remarks>
internal sealed class DataKeyManager(
    Tables tables,
    SettingStore settings,
    SecretConverter converter,
    ProcessStore processes,
    JobRunStore jobRuns,
    StorageScrubber scrubber,
    TimeProvider time
)
{
    private const string Source = "the database";

    /// <summary>Returns the cipher of the stored secrets, and changes nothing.</summary>
    /// <exception cref="InvalidDataException">The passphrase is missing or wrong.</exception>
    public async Task<SecretCipher> ReadAsync(SecretsOptions options, CancellationToken cancellationToken) =>
        await settings.ReadAsync(WrappedDataKey.SettingName, cancellationToken) is { } stored
            ? new SecretCipher(WrappedDataKey.Parse(stored).Unwrap(options, Source).DataKey)
            : SecretCipher.None;

    /// <summary>Encrypts or decrypts the stored secrets to match the settings, and returns their cipher.</summary>
    /// <exception cref="InvalidDataException">
    /// The passphrase is missing or wrong, or running processes would be affected.
    /// </exception>
    public async Task<SecretCipher> ApplyAsync(SecretsOptions options, CancellationToken cancellationToken)
    {
        var stored = await settings.ReadAsync(WrappedDataKey.SettingName, cancellationToken);
        if (options.Key is not { } passphrase)
        {
            if (stored is not null)
            {
                await DecryptAsync(stored, options, cancellationToken);
            }

            return SecretCipher.None;
        }

        stored ??= await CreateDataKeyAsync(passphrase, options.Iterations, cancellationToken);
        var wrapped = WrappedDataKey.Parse(stored);
        var (dataKey, usedPreviousKey) = wrapped.Unwrap(options, Source);
        var cipher = new SecretCipher(dataKey);
        if (wrapped.IsComplete && !usedPreviousKey)
        {
            return cipher;
        }

        if (!wrapped.IsComplete)
        {
            await converter.ConvertAsync(cipher, cipher, cancellationToken);
        }

        // The clear values, or the data key under its old passphrase, remain in the unused space of SQLite's files.
        // Make the daily job due first, so that it removes them if that is not possible now.
        await jobRuns.ForgetLastRunAsync(nameof(StorageScrubJob), cancellationToken);
        var next = usedPreviousKey
            ? WrappedDataKey.Wrap(dataKey, passphrase, options.Iterations, isComplete: true)
            : wrapped with
            {
                IsComplete = true,
            };
        if (!await settings.TryReplaceAsync(WrappedDataKey.SettingName, stored, next.Serialize(), cancellationToken))
        {
            // Another process was quicker. Check that it has the same passphrase.
            return await ApplyAsync(options, cancellationToken);
        }

        await scrubber.TryScrubAsync(cancellationToken);
        return cipher;
    }

    private async Task<byte[]> CreateDataKeyAsync(
        string passphrase,
        int iterations,
        CancellationToken cancellationToken
    )
    {
        var dataKey = RandomNumberGenerator.GetBytes(SecretCipher.KeyBytes);
        var created = WrappedDataKey.Wrap(dataKey, passphrase, iterations, isComplete: false);
        await ThrowIfOthersDifferAsync(hasKey: true, cancellationToken);
        return await settings.GetOrCreateAsync(WrappedDataKey.SettingName, created.Serialize, cancellationToken);
    }

    private async Task DecryptAsync(byte[] stored, SecretsOptions options, CancellationToken cancellationToken)
    {
        var wrapped = WrappedDataKey.Parse(stored);
        var cipher = new SecretCipher(wrapped.Unwrap(options, Source).DataKey);
        await ThrowIfOthersDifferAsync(hasKey: false, cancellationToken);

        var incomplete = (wrapped with { IsComplete = false }).Serialize();
        if (!await settings.TryReplaceAsync(WrappedDataKey.SettingName, stored, incomplete, cancellationToken))
        {
            // Another process has changed or deleted the data key, so start again.
            await ApplyAsync(options, cancellationToken);
            return;
        }

        await converter.ConvertAsync(cipher, SecretCipher.None, cancellationToken);
        await tables.WriteAsync(
            "DELETE FROM setting WHERE name = @name AND value = @incomplete",
            new { name = WrappedDataKey.SettingName, incomplete },
            cancellationToken
        );
    }

    /// <summary>
    /// Throws if a running process of the cluster differs from this one in whether it has <c>Secrets:Key</c>. A process
    /// without the key cannot read encrypted secrets, and one with a deleted data key would write unreadable ones.
    /// </summary>
    private async Task ThrowIfOthersDifferAsync(bool hasKey, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var all = await processes.ListAsync(cancellationToken);
        foreach (var process in all.Where(other => !other.HasMissedHeartbeatsAt(now)))
        {
            var reported = await processes.ReadSettingsAsync(process.Name, cancellationToken);
            if (reported is not null && Array.Exists(reported, IsKey) != hasKey)
            {
                throw new InvalidDataException(
                    $"The process {process.Name} is running {(hasKey ? "without" : "with")} Secrets:Key. "
                        + "To switch encryption on or off, stop all processes first. "
                        + "If it has crashed, wait a minute. Nothing was changed."
                );
            }
        }

        static bool IsKey(SettingInfo setting) => setting is { Name: "Secrets:Key", Value: not null };
    }
}
