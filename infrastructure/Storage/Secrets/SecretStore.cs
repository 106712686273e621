namespace Actors.Storage;

/// <summary>Stores the keys that all processes share. They are encrypted if <c>Secrets:Key</c> is set.</summary>
public sealed class SecretStore(SettingStore settings, SecretCipher cipher)
{
    public async ValueTask<byte[]?> ReadAsync(SecretSetting secret, CancellationToken cancellationToken) =>
        await settings.ReadAsync(secret.Name, cancellationToken) is { } stored
            ? cipher.Unprotect(secret.Name, stored)
            : null;

    /// <inheritdoc cref="SettingStore.GetOrCreateAsync"/>
    public async ValueTask<byte[]> GetOrCreateAsync(
        SecretSetting secret,
        Func<byte[]> create,
        CancellationToken cancellationToken
    ) => cipher.Unprotect(secret.Name, await GetOrCreateStoredAsync(secret, create, cancellationToken));

    /// <summary>Changes a secret atomically, after creating it if there is none.</summary>
    /// <param name="change">Computes the new value. It runs again if another process changed the secret first.</param>
    public async Task ChangeAsync(
        SecretSetting secret,
        Func<byte[]> create,
        Func<byte[], byte[]> change,
        CancellationToken cancellationToken
    )
    {
        byte[] stored;
        byte[] next;
        do
        {
            stored = await GetOrCreateStoredAsync(secret, create, cancellationToken);
            next = cipher.Protect(secret.Name, change(cipher.Unprotect(secret.Name, stored)));
        } while (!await settings.TryReplaceAsync(secret.Name, stored, next, cancellationToken));
    }

    private ValueTask<byte[]> GetOrCreateStoredAsync(
        SecretSetting secret,
        Func<byte[]> create,
        CancellationToken cancellationToken
    ) => settings.GetOrCreateAsync(secret.Name, () => cipher.Protect(secret.Name, create()), cancellationToken);
}
