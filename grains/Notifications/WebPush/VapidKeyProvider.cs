namespace Actors.Notifications;

/// <summary>
/// Provides the VAPID key pair. If none is configured, one is generated on first use and stored in the database, so
/// that all processes share it.
/// </summary>
public sealed class VapidKeyProvider(IOptions<PushOptions> settings, SecretStore store)
{
    private VapidKeyPair? _pair;

    public async ValueTask<VapidKeyPair> GetAsync(CancellationToken cancellationToken) =>
        _pair ??= await LoadAsync(cancellationToken);

    private async ValueTask<VapidKeyPair> LoadAsync(CancellationToken cancellationToken)
    {
        if (settings.Value is { PublicKey: { } publicKey, PrivateKey: { } privateKey })
        {
            if (!VapidKeyPair.TryParse(publicKey, privateKey, out var pair, out var error))
            {
                throw new InvalidDataException(error);
            }

            return pair;
        }

        var secret = await store.GetOrCreateAsync(
            NotificationSecrets.VapidKey,
            VapidKeyPair.GeneratePrivateKey,
            cancellationToken
        );
        return VapidKeyPair.FromPrivateKey(secret)
            ?? throw new InvalidDataException(
                $"The setting {NotificationSecrets.VapidKey.Name} in the database is not a valid P-256 key."
            );
    }
}
