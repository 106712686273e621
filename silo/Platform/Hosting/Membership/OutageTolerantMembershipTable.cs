namespace Actors.Silo.Hosting;

/// <summary>Hides database outages from Orleans' membership, so that it resumes as soon as they end.</summary>
/// <remarks>
/// After exceptions, Orleans backs off for up to a minute before it evicts a dead silo, reads the table, or writes this
/// silo's status or heartbeat. These delays cannot be configured. An outdated table does no harm, because each write
/// names the version on which it is based.
/// </remarks>
/// <param name="onFailure">Called with the exception of each call that fails.</param>
internal sealed partial class OutageTolerantMembershipTable(
    IMembershipTable inner,
    SiloAddress self,
    Action<Exception> onFailure,
    TimeProvider time,
    ILogger<OutageTolerantMembershipTable> logger
) : MembershipTableDecorator(inner)
{
    internal static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    private volatile MembershipTableData? _lastRead;
    private volatile bool _hasFailed;
    private int _pendingCount;

    /// <summary>Whether the latest call succeeded, and no other is waiting for the database.</summary>
    public bool IsResponding => !_hasFailed && Volatile.Read(ref _pendingCount) == 0;

    /// <summary>Reads the table. During an outage, returns the version that was read last.</summary>
    public override async Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken = default)
    {
        try
        {
            var data = await TrackAsync(() => Inner.ReadAllAsync(cancellationToken));
            _lastRead = data;
            return data;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested && _lastRead is { } lastRead)
        {
            // Orleans reads in a tight loop while it waits for a newer version.
            await Task.Delay(RetryDelay, time, cancellationToken);
            return lastRead;
        }
    }

    /// <summary>Retries the heartbeat until it is stored, because silos do not gossip to one that has none.</summary>
    public override Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken = default) =>
        RetryAsync(
            async () =>
            {
                entry.IAmAliveTime = time.GetUtcNow().UtcDateTime;
                await Inner.UpdateIAmAliveAsync(entry, cancellationToken);
                return true;
            },
            cancellationToken
        );

    protected override async Task<bool> WriteAsync(
        MembershipEntry entry,
        TableVersion version,
        Func<Task<bool>> write,
        CancellationToken cancellationToken
    )
    {
        if (entry.SiloAddress.Equals(self))
        {
            return await RetryAsync(write, cancellationToken);
        }

        try
        {
            return await TrackAsync(write);
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Drop the vote, because the silo may recover before the database does. The next missed probe repeats it.
            return false;
        }
    }

    private async Task<bool> RetryAsync(Func<Task<bool>> write, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await TrackAsync(write);
            }
            catch (Exception) when (!cancellationToken.IsCancellationRequested)
            {
                await Task.Delay(RetryDelay, time, cancellationToken);
            }
        }
    }

    private async Task<T> TrackAsync<T>(Func<Task<T>> call)
    {
        Interlocked.Increment(ref _pendingCount);
        try
        {
            var result = await call();
            _hasFailed = false;
            return result;
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            onFailure(exception);
            if (!_hasFailed)
            {
                _hasFailed = true;
                LogUnavailable(logger, exception);
            }

            throw;
        }
        finally
        {
            Interlocked.Decrement(ref _pendingCount);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The membership table is unavailable, so no silo can join, leave or be evicted."
    )]
    private static partial void LogUnavailable(ILogger logger, Exception exception);
}
