namespace Actors.Meetings;

/// <summary>Deletes the recordings of erased and expired meetings, and retries until each server has done so.</summary>
/// <param name="recordings">Null in a host that has no access to BigBlueButton.</param>
internal sealed class RecordingDeletionJob(
    RecordingDeletionQueue queue,
    BbbServerProvider servers,
    SkippedItemTracker skipped,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<RecordingDeletionJob> logger,
    MeetingRecordings? recordings = null
) : ClusterJob(TimeSpan.FromSeconds(10), scheduler, time, logger)
{
    private const int MaxConcurrentServers = 8;

    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_watchInterval = TimeSpan.FromMinutes(15);

    protected override IEnumerable<Signal> WakeSignals => [signals[RecordingDeletionQueue.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var names = await queue.ListDueServersAsync(Time.GetUtcNow(), cancellationToken);
        if (names.IsEmpty || recordings is null)
        {
            Sleep(await queue.FindEarliestDueTimeAsync(cancellationToken));
            return;
        }

        var pool = await servers.ReadAsync(cancellationToken);
        await FanOut.RunAndCountAsync(names, MaxConcurrentServers, ProcessServerAsync, cancellationToken);

        async Task<bool> ProcessServerAsync(string server)
        {
            // The deletions of a removed server wait until it is added again. Only erasures warrant a warning.
            var isRemoved = !pool.All.ContainsKey(server);
            var due = await queue.ListDueAsync(server, Time.GetUtcNow(), onlyErasures: isRemoved, cancellationToken);
            foreach (var deletion in due)
            {
                if (isRemoved)
                {
                    Report(deletion, new IOException("The server was removed. See Meetings > Servers in the console."));
                    await queue.PostponeAsync(deletion, Time.GetUtcNow() + s_watchInterval, cancellationToken);
                }
                else if (!await TryDeleteAsync(deletion, cancellationToken))
                {
                    // The server is probably down. The next run starts with its next deletion.
                    return false;
                }
            }

            return true;
        }
    }

    private async Task<bool> TryDeleteAsync(RecordingDeletion deletion, CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        bool areAllDeleted;
        try
        {
            areAllDeleted = await recordings!.DeleteAsync(
                deletion.Server,
                deletion.Meeting,
                recording => recording.StartedAt <= deletion.StartedBefore,
                cancellationToken
            );
        }
        catch (IOException exception)
        {
            Report(deletion, exception);
            await queue.PostponeAsync(deletion, now + s_retryDelay, cancellationToken);
            return false;
        }

        if (areAllDeleted && now >= deletion.WatchUntil)
        {
            await queue.RemoveAsync(deletion, cancellationToken);
        }
        else
        {
            await queue.PostponeAsync(deletion, now + s_watchInterval, cancellationToken);
        }

        return true;
    }

    /// <summary>Logs the failure and shows it on the status page.</summary>
    private void Report(RecordingDeletion deletion, IOException exception) =>
        skipped.RecordSkippedItem(
            nameof(RecordingDeletionJob),
            $"the recordings of meeting {new MaskedUuid(deletion.Meeting)} on BigBlueButton server {deletion.Server}",
            exception
        );
}
