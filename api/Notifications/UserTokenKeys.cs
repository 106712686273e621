namespace Actors.Api.Notifications;

/// <summary>Stores, caches and rotates the keys that sign user and device tokens.</summary>
public sealed class UserTokenKeys(SecretStore secrets, TimeProvider time)
{
    /// <summary>How long a process may go on accepting a key that another process has revoked.</summary>
    public static readonly TimeSpan CacheLifetime = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan s_readTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private volatile CachedRing? _cached;

    /// <summary>Returns the keys as they were at most <see cref="CacheLifetime"/> ago.</summary>
    public async ValueTask<UserTokenKeyRing> GetAsync(CancellationToken cancellationToken) =>
        _cached is { } cached && time.GetElapsedTime(cached.Timestamp) < CacheLifetime
            ? cached.Ring
            : await ReadOrUseCacheAsync(cancellationToken);

    /// <summary>Reads the keys, or returns the cached ones if the database is down or slow.</summary>
    public async Task<UserTokenKeyRing> ReadOrUseCacheAsync(CancellationToken cancellationToken)
    {
        if (_cached is not { } cached)
        {
            return await ReadAsync(cancellationToken);
        }

        try
        {
            return await ReadAsync(cancellationToken).WaitAsync(s_readTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (exception is DependencyUnavailableException or TimeoutException)
        {
            return Cache(cached.Ring);
        }
    }

    public async Task<UserTokenKeyRing> ReadAsync(CancellationToken cancellationToken)
    {
        var stored = await secrets.GetOrCreateAsync(
            NotificationSecrets.UserTokenKeys,
            UserTokenKeyRing.CreateKey,
            cancellationToken
        );
        return Cache(UserTokenKeyRing.Parse(stored));
    }

    /// <summary>Returns whether the tokens of a key are still accepted.</summary>
    public async Task<bool> IsValidAsync(int generation, CancellationToken cancellationToken)
    {
        var ring = await GetAsync(cancellationToken);
        return ring.GetKeys().Any(key => key.Generation == generation && key.IsValidAt(time.GetUtcNow()));
    }

    /// <inheritdoc cref="UserTokenKeyRing.Rotate"/>
    public async Task<UserTokenKeyRing> RotateAsync(TimeSpan grace, CancellationToken cancellationToken)
    {
        await secrets.ChangeAsync(
            NotificationSecrets.UserTokenKeys,
            UserTokenKeyRing.CreateKey,
            stored => UserTokenKeyRing.Parse(stored).Rotate(time.GetUtcNow(), grace).Serialize(),
            cancellationToken
        );
        return await ReadAsync(cancellationToken);
    }

    /// <summary>Caches the keys, unless a concurrent read has found newer ones. Returns the cached keys.</summary>
    private UserTokenKeyRing Cache(UserTokenKeyRing ring)
    {
        lock (_lock)
        {
            var newest =
                _cached is { } other && other.Ring.Current.Generation > ring.Current.Generation ? other.Ring : ring;
            _cached = new CachedRing(newest, time.GetTimestamp());
            return newest;
        }
    }

    private sealed record CachedRing(UserTokenKeyRing Ring, long Timestamp);
}
