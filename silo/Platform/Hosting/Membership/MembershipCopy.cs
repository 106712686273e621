namespace Actors.Silo.Hosting;

/// <summary>Reads and changes the database's copy of the Redis membership table, without Redis.</summary>
internal sealed class MembershipCopy(MembershipCopyStore copies, IOptions<ClusterOptions> cluster)
{
    /// <exception cref="DependencyUnavailableException">The database is unavailable, or has no copy yet.</exception>
    public async Task<MembershipTableData> ReadAsync(CancellationToken cancellationToken) =>
        RedisMembership.FromJson(await ReadJsonAsync(cancellationToken)).ToTableData();

    /// <summary>Changes the copy atomically. Returns false if <paramref name="change"/> returns null.</summary>
    public async Task<bool> TryUpdateAsync(
        Func<RedisMembership, RedisMembership?> change,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var stored = await ReadJsonAsync(cancellationToken);
            if (change(RedisMembership.FromJson(stored)) is not { } next)
            {
                return false;
            }

            if (await copies.TryReplaceAsync(cluster.Value.Id, stored, next.Version, next.ToJson(), cancellationToken))
            {
                return true;
            }
        }
    }

    private async Task<string> ReadJsonAsync(CancellationToken cancellationToken) =>
        await copies.ReadAsync(cluster.Value.Id, cancellationToken)
        ?? throw new DependencyUnavailableException("The database has no copy of the membership table yet.");
}
