namespace Actors.Meetings;

// Erases personal links and the meeting, and applies the retention periods. Rows are added to MeetingRecordIndex before
// the state is written and removed afterwards, so that everything in the state can be found even after a crash.
internal sealed partial class MeetingGrain
{
    /// <summary>An erasure also covers recordings that a fast BigBlueButton clock dated in the future.</summary>
    private static readonly TimeSpan s_maxBbbClockSkew = TimeSpan.FromHours(12);

    public async Task EraseLinkAsync(Guid recordId)
    {
        var link = _links.FirstOrDefault(known => MeetingRecord.GetId(Id, known.Number, known.Created) == recordId);
        var attendee = _attendance.FirstOrDefault(entry => entry.Id == recordId);
        if (_meeting is { } meeting && (link is not null || attendee is not null))
        {
            if (attendee is not null && IsOnlyGuest(attendee))
            {
                await QueueRecordingDeletionAsync(meeting, time.GetUtcNow(), isErasure: true);
            }

            var attendeeKey = link is null ? $"{recordId}" : await DeriveUserIdAsync(link);
            var erasedAttendees = (state.State.ErasedAttendees ?? []).Append(attendeeKey);
            var next = state.State with
            {
                Attendance = [.. _attendance.Where(entry => entry.Id != recordId)],
                ErasedAttendees = [.. erasedAttendees.TakeLast(AttendanceLog.MaxEntries)],
            };
            if (link is not null)
            {
                await DeletePushRemindersAsync([link]);
                var hash = await HashLinkAsync(link.Content);
                var hashes = (state.State.ErasedLinks ?? []).Append(hash).TakeLast(_options.MaxLinks);
                next = next with { Links = [.. _links.Remove(link)], ErasedLinks = [.. hashes] };
            }

            await StoreAsync(next);
        }

        await UpdateRecordIndexAsync();
    }

    public async Task EraseAsync(Guid recordId)
    {
        if (_meeting is { } meeting && MeetingRecord.GetId(Id, MeetingRecord.NoLink, meeting.Created) == recordId)
        {
            // Ignore the result, because an unreachable BigBlueButton server must not delay an erasure.
            await EndConferenceAsync(close: false);
            await DeletePushRemindersAsync(_links);
            await QueueRecordingDeletionAsync(meeting, time.GetUtcNow() + s_maxBbbClockSkew, isErasure: true);
            await StoreAsync(new MeetingState { ErasedAt = time.GetUtcNow() });
            ForgetMeeting();
        }

        if (_meeting is null)
        {
            await RemoveRowsAsync();
        }
        else
        {
            await UpdateRecordIndexAsync();
        }
    }

    public async Task<bool> DeleteIfExpiredAsync()
    {
        if (_meeting is { } meeting && !await HasExpiredAsync(meeting))
        {
            return false;
        }

        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        var keepsErasureTime = state.State.ErasedAt > cutoff;
        if (_meeting is { } expired)
        {
            await QueueRecordingDeletionAsync(expired, time.GetUtcNow(), isErasure: false);
        }

        if (state.RecordExists && !keepsErasureTime)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
            ForgetMeeting();
            LogExpired(Id);
        }

        await RemoveRowsAsync();
        await UnregisterOrleansReminderAsync(NotifyReminderName);
        if (!keepsErasureTime)
        {
            await UnregisterOrleansReminderAsync(ExpiryReminderName);
        }

        return true;
    }

    private static bool AllowsRecording(MeetingDefinition content) =>
        content.CreateParameters.Any(parameter =>
            parameter.Name == "record" && string.Equals(parameter.Value, "true", StringComparison.OrdinalIgnoreCase)
        );

    private async Task<bool> HasExpiredAsync(StoredMeeting meeting)
    {
        var cutoff = await retention.GetCutoffAsync(MeetingRetention.Meetings, CancellationToken.None);
        if (meeting.Closed is { } closed)
        {
            return closed <= cutoff;
        }

        var lastUsed = new[] { meeting.Updated, LastTimeRunning }.Max();
        var lastPlanned = new[] { lastUsed, GetStartTime(meeting), meeting.Content.NotAfter }.Max();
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
        if (hasRecordingsLeft || _attendance.Any(entry => entry.LastSeen <= until))
        {
            await QueueRecordingDeletionAsync(meeting, until, isErasure: false);
            await StoreAsync(
                state.State with
                {
                    Meeting = meeting with { RecordingsExpiredUntil = until },
                    Attendance = [.. _attendance.Where(entry => entry.LastSeen > until)],
                }
            );
        }
    }

    /// <summary>
    /// Returns whether only this person and agents have attended, so that the recordings are about this person.
    /// </summary>
    private bool IsOnlyGuest(AttendanceEntry attendee) =>
        !attendee.IsModerator && _attendance.All(other => other.IsModerator || other.Id == attendee.Id);

    /// <remarks>Call it before the write that removes the reason, so that a crash cannot lose the deletion.</remarks>
    private async Task QueueRecordingDeletionAsync(StoredMeeting meeting, DateTimeOffset startedBefore, bool isErasure)
    {
        var pool = await servers.ReadOrUseCacheAsync();

        // A deletion for a removed server needs an administrator's attention, so queue it only if there is a reason.
        var hosts = meeting.UsedServers.Where(server =>
            pool.All.ContainsKey(server) || AllowsRecording(meeting.Content)
        );
        var lastUsed = LastTimeRunning is { } seen && seen > meeting.Updated ? seen : meeting.Updated;
        var lastCovered = lastUsed < startedBefore ? lastUsed : startedBefore;
        var watchUntil = lastCovered + RecordingDeletion.MaxProcessingTime;
        await recordingDeletions.AddAsync(
            hosts.Select(server => new RecordingDeletion(Id, server, startedBefore, watchUntil)),
            isErasure,
            time.GetUtcNow(),
            CancellationToken.None
        );
    }

    /// <summary>Deletes the notifications sent before the meeting. They contain its name and a link.</summary>
    private async Task DeletePushRemindersAsync(ImmutableArray<StoredLink> links)
    {
        var ids = await Task.WhenAll(
            links.Where(link => link.Content.User is not null).Select(DerivePushReminderIdAsync)
        );
        await messages.DeleteAsync([.. ids], CancellationToken.None);
    }

    private void ForgetMeeting()
    {
        _meeting = null;
        _links = [];
        _attendance = [];
        _conference = null;
        _presence = null;
        _lastSeenRunning = null;
    }

    private async Task RemoveRowsAsync()
    {
        await events.RemoveAsync(Id, CancellationToken.None);
        await list.RemoveAsync(Id, CancellationToken.None);

        // An interrupted erasure finds the meeting through the index, so its rows are removed last.
        await UpdateRecordIndexAsync();
    }

    private Task UpdateRecordIndexAsync()
    {
        // An attendee has the same record ID as their personal link, and needs a record only without that link.
        var attendees = _attendance.Select(entry => MeetingRecord.ForAttendee(Id, entry));
        var all = MeetingRecord.ListFor(Id, _meeting, _links).Concat(attendees).DistinctBy(record => record.Id);
        return records.ReplaceAsync(Id, all, CancellationToken.None);
    }

    private async Task<bool> WasErasedAsync(LinkDefinition link) =>
        state.State.ErasedLinks is { } hashes && hashes.Contains(await HashLinkAsync(link));

    /// <summary>Returns a hash that recognizes a repeated request for the same person's link.</summary>
    private ValueTask<string> HashLinkAsync(LinkDefinition link) =>
        secrets.DeriveAsync($"erased-link\n{link.Id}\n{link.Name}", Id, CancellationToken.None);
}
