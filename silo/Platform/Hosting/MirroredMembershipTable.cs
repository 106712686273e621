using Orleans.Clustering.Redis;
using StackExchange.Redis;

namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the Redis membership table, so that a silo only acts on versions that the database also holds. A silo that
/// finds Redis empty therefore joins the running cluster instead of founding a second one.
/// </summary>
/// <remarks>
/// While Redis is down, reads return the last version and writes are declined. After exceptions, Orleans would back off
/// for up to a minute before it evicts a dead silo. <see cref="RedisMembershipMonitor"/> reports the outage.
/// </remarks>
internal sealed class MirroredMembershipTable(IMembershipTable table, RedisMembershipMirror mirror) : IMembershipTable
{
    private const string UseAsyncMethod = "Use the overload that takes a cancellation token.";
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(200);

    private volatile MembershipTableData? _lastRead;

    public async Task InitializeMembershipTableAsync(
        bool tryInitTableVersion,
        CancellationToken cancellationToken = default
    )
    {
        await table.InitializeMembershipTableAsync(tryInitTableVersion, cancellationToken);
        await mirror.ConnectAsync();
    }

    public async Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken = default)
    {
        try
        {
            return await ReadMirroredAsync(cancellationToken);
        }
        catch (Exception exception) when (IsRedisFailure(exception) && _lastRead is { } lastRead)
        {
            await Task.Delay(s_retryDelay, TimeProvider.System, cancellationToken);
            return lastRead;
        }
    }

    public Task<bool> InsertRowAsync(
        MembershipEntry entry,
        TableVersion tableVersion,
        CancellationToken cancellationToken = default
    ) => WriteAsync(entry, () => table.InsertRowAsync(entry, tableVersion, cancellationToken), cancellationToken);

    public Task<bool> UpdateRowAsync(
        MembershipEntry entry,
        string etag,
        TableVersion tableVersion,
        CancellationToken cancellationToken = default
    ) => WriteAsync(entry, () => table.UpdateRowAsync(entry, etag, tableVersion, cancellationToken), cancellationToken);

    public async Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken = default)
    {
        try
        {
            await table.UpdateIAmAliveAsync(entry, cancellationToken);
        }
        catch (Exception exception) when (IsRedisFailure(exception))
        {
            // The next heartbeat replaces this one.
        }
    }

    public Task CleanupDefunctSiloEntriesAsync(
        DateTimeOffset beforeDate,
        CancellationToken cancellationToken = default
    ) => table.CleanupDefunctSiloEntriesAsync(beforeDate, cancellationToken);

    [Obsolete(UseAsyncMethod)]
    public Task InitializeMembershipTable(bool tryInitTableVersion) =>
        InitializeMembershipTableAsync(tryInitTableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task<MembershipTableData> ReadAll() => ReadAllAsync();

    [Obsolete(UseAsyncMethod)]
    public async Task<MembershipTableData> ReadRow(SiloAddress key)
    {
        var data = await ReadAllAsync();
        return data.TryGet(key) is { } row ? new(row, data.Version) : new(data.Version);
    }

    [Obsolete(UseAsyncMethod)]
    public Task<bool> InsertRow(MembershipEntry entry, TableVersion tableVersion) =>
        InsertRowAsync(entry, tableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task<bool> UpdateRow(MembershipEntry entry, string etag, TableVersion tableVersion) =>
        UpdateRowAsync(entry, etag, tableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task UpdateIAmAlive(MembershipEntry entry) => UpdateIAmAliveAsync(entry);

    [Obsolete(UseAsyncMethod)]
    public Task CleanupDefunctSiloEntries(DateTimeOffset beforeDate) => CleanupDefunctSiloEntriesAsync(beforeDate);

    [Obsolete(UseAsyncMethod)]
    public Task DeleteMembershipTableEntries(string clusterId) => table.DeleteMembershipTableEntriesAsync(clusterId);

    private static bool IsRedisFailure(Exception exception) =>
        exception is RedisException or RedisTimeoutException or RedisClusteringException;

    private async Task<MembershipTableData> ReadMirroredAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var version = await mirror.SynchroniseAsync(cancellationToken);
            var data = await table.ReadAllAsync(cancellationToken);
            if (data.Version.Version == version)
            {
                _lastRead = data;
                return data;
            }
        }
    }

    /// <summary>Returns false unless both stores have the write. Orleans then reads and decides again.</summary>
    private async Task<bool> WriteAsync(
        MembershipEntry entry,
        Func<Task<bool>> write,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await write()
                && (await ReadMirroredAsync(cancellationToken)).TryGet(entry.SiloAddress)?.Item1.Status == entry.Status;
        }
        catch (Exception exception) when (IsRedisFailure(exception))
        {
            return false;
        }
    }
}
