using Orleans.Clustering.Redis;
using StackExchange.Redis;
using ClusterOptions = Orleans.Configuration.ClusterOptions;

namespace Actors.Silo.Hosting;

/// <summary>
/// Keeps a copy of the Redis membership table in the database, and restores Redis from it when Redis has lost changes.
/// </summary>
internal sealed partial class RedisMembershipMirror(
    MembershipCopyStore copies,
    IOptions<RedisClusteringOptions> redisOptions,
    IOptions<ClusterOptions> clusterOptions,
    ILogger<RedisMembershipMirror> logger
) : IDisposable
{
    private const int MaxAttempts = 10;

    private readonly string _clusterId = clusterOptions.Value.ClusterId;
    private readonly RedisKey _key = redisOptions.Value.CreateRedisKey(clusterOptions.Value);
    private ConnectionMultiplexer? _redis;
    private volatile RedisMembership? _synchronised;
    private volatile bool _isRedisDown;

    /// <summary>
    /// Whether Redis failed the latest <see cref="CheckAsync"/>. If it is unreachable, each command takes seconds.
    /// </summary>
    public bool IsRedisDown => _isRedisDown;

    public static bool IsRedisFailure(Exception exception) =>
        exception is RedisException or RedisTimeoutException or RedisClusteringException;

    /// <summary>Connects to Redis. Call it at startup, before <see cref="SynchroniseAsync"/>.</summary>
    public async Task ConnectAsync() =>
        _redis ??= await ConnectionMultiplexer.ConnectAsync(redisOptions.Value.ConfigurationOptions!);

    /// <summary>Synchronises the stores if Redis has changed or was down. Otherwise, it runs no SQL.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            var live = await ReadRedisAsync();
            if (_isRedisDown || _synchronised?.IsSameAs(live) is not true)
            {
                await SynchroniseAsync(cancellationToken);
            }

            _isRedisDown = false;
        }
        catch (Exception exception) when (IsRedisFailure(exception))
        {
            _isRedisDown = true;
            throw;
        }
    }

    /// <summary>Saves a newer table or replaces any other, and returns the version that both stores hold.</summary>
    /// <exception cref="RedisException">Redis is unavailable.</exception>
    /// <exception cref="DependencyUnavailableException">The database is unavailable.</exception>
    public async Task<int> SynchroniseAsync(CancellationToken cancellationToken)
    {
        var redis = _redis!.GetDatabase();
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            // Redis is read second, so it is only behind if it has lost a change, or missed one while it was down.
            var copy = RedisMembership.FromJson(await copies.ReadAsync(_clusterId, cancellationToken));
            var live = await ReadRedisAsync();
            if (live.IsSameAs(copy))
            {
                _synchronised = live;
                return live.Version;
            }

            if (!live.Succeeds(copy))
            {
                await RestoreAsync(redis, live, copy, cancellationToken);
            }
            else if (await copies.TrySaveAsync(_clusterId, live.Version, live.ToJson(), cancellationToken))
            {
                _synchronised = live;
                return live.Version;
            }
        }

        throw new DependencyUnavailableException("The membership table in Redis keeps changing.");
    }

    public void Dispose() => _redis?.Dispose();

    private async Task<RedisMembership> ReadRedisAsync() =>
        RedisMembership.FromHash(await _redis!.GetDatabase().HashGetAllAsync(_key, CommandFlags.DemandMaster));

    /// <summary>Replaces the table in Redis, unless another silo has changed it meanwhile.</summary>
    private async Task RestoreAsync(
        IDatabase redis,
        RedisMembership live,
        RedisMembership copy,
        CancellationToken cancellationToken
    )
    {
        var transaction = redis.CreateTransaction();
        transaction.AddCondition(
            live.Version == RedisMembership.NoVersion
                ? Condition.HashNotExists(_key, RedisMembership.VersionField)
                : Condition.HashEqual(_key, RedisMembership.VersionField, live.Version)
        );
        _ = transaction.KeyDeleteAsync(_key, CommandFlags.FireAndForget);
        _ = transaction.HashSetAsync(_key, copy.ToHash(), CommandFlags.FireAndForget);

        // Nothing of importance was lost if all silos had stopped.
        if (await transaction.ExecuteAsync() && copy.ActiveSilos.Count > 0)
        {
            LogRestored(logger, copy.Version);
            await copies.RecordRestoreAsync(_clusterId, cancellationToken);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Redis had lost the cluster's membership. Version {Version} was restored from the database."
    )]
    private static partial void LogRestored(ILogger logger, int version);
}
