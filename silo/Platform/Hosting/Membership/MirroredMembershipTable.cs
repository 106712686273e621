namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the Redis membership table, so that a silo only acts on versions that the database also holds. A silo that
/// finds Redis empty therefore joins the running cluster instead of founding a second one.
/// </summary>
/// <remarks>
/// While Redis is down, the copy in the database serves as the table, so that a dead silo is still evicted.
/// <see cref="RedisMembershipMonitor"/> reports the outage, and notices its end.
/// </remarks>
internal sealed class MirroredMembershipTable(IMembershipTable inner, RedisMembershipMirror mirror, MembershipCopy copy)
    : MembershipTableDecorator(inner)
{
    public override async Task InitializeMembershipTableAsync(
        bool tryInitTableVersion,
        CancellationToken cancellationToken = default
    )
    {
        await Inner.InitializeMembershipTableAsync(tryInitTableVersion, cancellationToken);
        await mirror.ConnectAsync();
    }

    public override async Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken = default)
    {
        try
        {
            while (!mirror.IsRedisDown)
            {
                var version = await mirror.SynchroniseAsync(cancellationToken);
                var data = await Inner.ReadAllAsync(cancellationToken);
                if (data.Version.Version == version)
                {
                    return data;
                }
            }
        }
        catch (Exception exception) when (RedisMembershipMirror.IsRedisFailure(exception))
        {
            // Continue with the copy.
        }

        return await copy.ReadAsync(cancellationToken);
    }

    /// <summary>
    /// Writes the heartbeat to both stores. With old heartbeats in the copy, a single vote would evict a silo.
    /// </summary>
    public override async Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken = default)
    {
        try
        {
            if (!mirror.IsRedisDown)
            {
                await Inner.UpdateIAmAliveAsync(entry, cancellationToken);
            }
        }
        catch (Exception exception) when (RedisMembershipMirror.IsRedisFailure(exception))
        {
            // The next heartbeat replaces this one.
        }

        await copy.TryUpdateAsync(table => table.WithHeartbeat(entry), cancellationToken);
    }

    protected override async Task<bool> WriteAsync(
        MembershipEntry entry,
        TableVersion version,
        Func<Task<bool>> write,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!mirror.IsRedisDown)
            {
                // The write may be based on the copy, while Redis has a rejected change under the same version number.
                await mirror.SynchroniseAsync(cancellationToken);
                return await write()
                    && (await ReadAllAsync(cancellationToken)).TryGet(entry.SiloAddress)?.Item1.Status == entry.Status;
            }
        }
        catch (Exception exception) when (RedisMembershipMirror.IsRedisFailure(exception))
        {
            // Continue with the copy.
        }

        return await copy.TryUpdateAsync(table => table.WithEntry(entry, version.Version), cancellationToken);
    }
}
