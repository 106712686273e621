namespace Actors.Storage;

/// <summary>Lets one process of a cluster do a work. It may overlap with one that stood still, so the work must bear a repetition.</summary>
internal sealed class Leases(Tables tables, TimeProvider time)
{
    private readonly string _holder = Guid.NewGuid().ToString();

    /// <summary>Takes or renews a lease; false while another process has it.</summary>
    public async Task<bool> TakeAsync(string name, TimeSpan duration, CancellationToken cancellationToken) =>
        !tables.IsShared
        || await tables.WriteAsync(
            """
            INSERT INTO lease (name, holder, until) VALUES (@name, @holder, @until)
            ON CONFLICT (name) DO UPDATE SET holder = excluded.holder, until = excluded.until WHERE lease.holder = excluded.holder OR lease.until < @now
            """,
            new
            {
                name,
                holder = _holder,
                until = time.GetUtcNow() + duration,
                now = time.GetUtcNow(),
            },
            cancellationToken
        ) == 1;
}
