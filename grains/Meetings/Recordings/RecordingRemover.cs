namespace Actors.Meetings;

/// <summary>Queues the deletion of a meeting's recordings on the BigBlueButton servers that it has used.</summary>
internal sealed class RecordingRemover(
    BbbServerProvider servers,
    RecordingDeletionQueue recordingDeletions,
    TimeProvider time
)
{
    /// <remarks>Call it before the write that removes the reason, so that a crash cannot lose the deletion.</remarks>
    public async Task QueueDeletionAsync(
        Guid meetingId,
        StoredMeeting meeting,
        DateTimeOffset startedBefore,
        bool isErasure
    )
    {
        var pool = await servers.ReadOrUseCacheAsync();

        // A deletion for a removed server needs an administrator's attention, so queue it only if there is a reason.
        var hosts = meeting.UsedServers.Where(server =>
            pool.All.ContainsKey(server) || meeting.Content.AllowsRecording()
        );
        var lastUsed = meeting.LastTimeRunning is { } seen && seen > meeting.Updated ? seen : meeting.Updated;
        var lastCovered = lastUsed < startedBefore ? lastUsed : startedBefore;
        var watchUntil = lastCovered + RecordingDeletion.MaxProcessingTime;
        await recordingDeletions.AddAsync(
            hosts.Select(server => new RecordingDeletion(meetingId, server, startedBefore, watchUntil)),
            isErasure,
            time.GetUtcNow(),
            CancellationToken.None
        );
    }
}
