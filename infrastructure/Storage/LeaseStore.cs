namespace Actors.Storage;

/// <summary>
/// Time-limited leases that select one process of a cluster to run a job. A process that pauses can outlive its lease
/// and overlap with the next holder, so the job must be idempotent.
/// </summary>
public sealed class LeaseStore(Tables tables, TimeProvider time)
{
    private readonly string _holder = Guid.NewGuid().ToString();

    /// <summary>Acquires or renews a lease. Returns false if another process holds it.</summary>
    public async Task<bool> TryAcquireAsync(string name, TimeSpan duration, CancellationToken cancellationToken)
    {
        if (!tables.IsPostgres)
        {
            return true;
        }

        var affectedRows = await tables.WriteAsync(
            """
            INSERT INTO lease (name, holder, until) VALUES (@name, @holder, @until)
            ON CONFLICT (name) DO UPDATE SET holder = excluded.holder, until = excluded.until
            WHERE lease.holder = excluded.holder OR lease.until < @now OR lease.until > @misdated
            """,
            new
            {
                name,
                holder = _holder,
                until = time.GetUtcNow() + duration,
                now = time.GetUtcNow(),
                misdated = time.GetUtcNow() + duration + ClockSkew.Tolerance,
            },
            cancellationToken
        );
        return affectedRows == 1;
    }

    /// <summary>Gives up a lease if this process holds it, so that another need not wait for its end.</summary>
    public async Task ReleaseAsync(string name, CancellationToken cancellationToken)
    {
        if (tables.IsPostgres)
        {
            await tables.WriteAsync(
                "DELETE FROM lease WHERE name = @name AND holder = @holder",
                new { name, holder = _holder },
                cancellationToken
            );
        }
    }
}
