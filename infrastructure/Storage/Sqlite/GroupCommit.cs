using System.Data.Common;

namespace Actors.Storage;

/// <summary>Lets the writes that wait for SQLite's single writer share a transaction.</summary>
/// <remarks>
/// A commit costs more than a small write: it flushes the disk, and empties the page cache of every reader.
/// </remarks>
internal sealed class GroupCommit(DbConnection connection, TimeProvider time)
{
    /// <summary>A transaction of this age takes no more writes, because they would delay its first one.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(5);

    private readonly Lock _lock = new();
    private readonly LinkedList<PendingWrite> _waiting = [];

    /// <summary>Offers a write to the transactions of the callers ahead of it.</summary>
    public void Add(PendingWrite write)
    {
        lock (_lock)
        {
            _waiting.AddLast(write);
        }
    }

    /// <summary>Withdraws a write. Returns false if a transaction has already taken it.</summary>
    public bool TryRemove(PendingWrite write)
    {
        lock (_lock)
        {
            return _waiting.Remove(write);
        }
    }

    /// <summary>Commits a write together with waiting ones. The caller must have the connection to itself.</summary>
    /// <remarks>If a group fails, each of its writes runs again alone, so that a caller sees only its own error.</remarks>
    public async Task CommitAsync(PendingWrite write)
    {
        List<PendingWrite> group = [write];
        try
        {
            await RunAsync(group, canGrow: TryRemove(write));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException && group.Count > 1)
        {
            await RunAsync([write], canGrow: false);
        }
    }

    private async Task RunAsync(List<PendingWrite> group, bool canGrow)
    {
        var startedAt = time.GetTimestamp();
        await using var transaction = await connection.BeginTransactionAsync(CancellationToken.None);
        await group[0].Run(connection);
        while (canGrow && !group[^1].IsUrgent && time.GetElapsedTime(startedAt) < MaxAge && TakeNext() is { } next)
        {
            group.Add(next);
            await next.Run(connection);
        }

        await transaction.CommitAsync(CancellationToken.None);
        group.ForEach(write => write.IsCommitted = true);
    }

    private PendingWrite? TakeNext()
    {
        lock (_lock)
        {
            if (_waiting.First is not { } first)
            {
                return null;
            }

            _waiting.Remove(first);
            return first.Value;
        }
    }

    internal sealed class PendingWrite(Func<DbConnection, Task> run)
    {
        /// <summary>Executes the statements. It is called again after a rollback.</summary>
        public Func<DbConnection, Task> Run => run;

        /// <summary>Whether it ends its group, so that it never waits for a later write.</summary>
        public bool IsUrgent { get; init; }

        public bool IsCommitted { get; set; }
    }
}
