using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Applies the periods of <see cref="MeetingRetention"/> to one meeting.</summary>
internal sealed partial class MeetingExpiry(
    ConferenceTracker tracker,
    InvitationOutbox outbox,
    MeetingIndexer indexer,
    RecordingRemover recordings,
    SavedMeeting saved,
    RetentionPeriods retention,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
)
{
    /// <summary>Deletes what has expired, and completes the steps that a crash may have interrupted.</summary>
    public async Task RunDailyCheckAsync()
    {
        if (!await DeleteIfExpiredAsync())
        {
            await outbox.SendAllPendingAsync(saved.Meeting!);
            await indexer.UpdateMeetingListAsync();
            await ExpireRecordingsAndAttendanceAsync(saved.Meeting!);

            // Remove the rows that a crash left.
            await indexer.UpdateRecordIndexAsync();
        }
    }

    public async Task<bool> DeleteIfExpiredAsync()
    {
        if (saved.Meeting is { } meeting && !await HasExpiredAsync(meeting))
        {
            return false;
        }

        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        var keepsErasureTime = saved.State.ErasedAt > cutoff;
        if (saved.Meeting is { } expired)
        {
            await recordings.QueueDeletionAsync(expired, time.GetUtcNow(), isErasure: false);
        }

        if (saved.RecordExists && !keepsErasureTime)
        {
            await saved.ClearAsync();
            tracker.Reset();
            LogExpired(saved.Id);
        }

        await indexer.RemoveRowsAsync();
        await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.NotifyReminderName);
        if (!keepsErasureTime)
        {
            await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.ExpiryReminderName);
        }

        return true;
    }

    private async Task<bool> HasExpiredAsync(StoredMeeting meeting)
    {
        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        if (meeting.Closed is { } closed)
        {
            return closed <= cutoff;
        }

        var lastUsed = new[] { meeting.Updated, tracker.LastTimeRunning }.Max();
        var lastPlanned = new[]
        {
            lastUsed,
            meeting.GetStartTime(organisation.Value.Zone),
            meeting.Content.NotAfter,
        }.Max();
        if (lastPlanned <= cutoff)
        {
            return true;
        }

        // A date such as 9999-12-31 must not keep a meeting forever.
        var unusedCutoff = await retention.GetCutoffAsync(MeetingRetention.UnusedMeetings, CancellationToken.None);
        return lastUsed <= cutoff && lastUsed <= unusedCutoff;
    }

    /// <summary>Applies the retention period of recordings and attendance to a meeting that is still kept.</summary>
    private async Task ExpireRecordingsAndAttendanceAsync(StoredMeeting meeting)
    {
        if (meeting.LastTimeRunning is not { } lastRunning)
        {
            return;
        }

        var until = await retention.GetCutoffAsync(MeetingRetention.Recordings, CancellationToken.None);
        if (until <= meeting.Created)
        {
            return;
        }

        var hasRecordingsLeft = meeting.RecordingsExpiredUntil is not { } done || done <= lastRunning;
        if (hasRecordingsLeft || saved.Attendance.Any(entry => entry.LastSeen <= until))
        {
            await recordings.QueueDeletionAsync(meeting, until, isErasure: false);
            await saved.StoreAsync(
                saved.State with
                {
                    Meeting = meeting with { RecordingsExpiredUntil = until },
                    Attendance = [.. saved.Attendance.Where(entry => entry.LastSeen > until)],
                }
            );
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted expired meeting {Meeting}.")]
    private partial void LogExpired(Guid meeting);
}
