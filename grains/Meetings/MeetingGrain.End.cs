namespace Actors.Meetings;

// Ends the conference and permanently closes the meeting.
internal sealed partial class MeetingGrain
{
    public async Task<MeetingStatus> EndConferenceAsync(bool close)
    {
        if (_meeting is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (close)
        {
            await CloseAsync(meeting);
        }

        _conference = null;
        if (!(await servers.ReadOrUseCacheAsync()).All.ContainsKey(meeting.Server))
        {
            return MeetingStatus.Done;
        }

        var password = await secrets.DeriveAsync(ModeratorPasswordPurpose, Id, CancellationToken.None);
        try
        {
            await bbb.EndAsync(meeting.Server, $"{Id:D}", password, CancellationToken.None);
        }
        catch (IOException exception)
        {
            LogUnreachable(meeting.Server, Id, exception.Message);
            return MeetingStatus.Unavailable;
        }

        // Ignore the result. The call only triggers a poll, which updates this meeting's participant counts.
        await GrainFactory.GetBbbServerGrain(meeting.Server).PollWhetherConferenceEndedAsync(Id);
        return MeetingStatus.Done;
    }

    private async Task CloseAsync(StoredMeeting meeting)
    {
        if (meeting.Closed is null)
        {
            // Register the Orleans reminder first. If this call fails partway, the reminder finishes closing the
            // meeting.
            await this.RegisterOrUpdateReminder(NotifyReminderName, s_retryInterval, s_retryInterval);

            // Revoke each link whose start time is still in the future, so that its invitee gets a calendar
            // cancellation.
            var now = time.GetUtcNow();
            var links = _links.Select(link =>
                link.Revoked is null && GetStartTime(meeting, link) > now ? link.Revoke(now) : link
            );
            await StoreAsync(state.State with { Meeting = meeting with { Closed = now }, Links = [.. links] });
        }

        await UpdateMeetingListAsync();
        await _watchers.NotifyAsync(new PresencePush(_presence ?? MeetingPresence.Empty(time.GetUtcNow())));
        await SendPendingInvitationsAsync(meeting);
        await UnregisterOrleansReminderAsync(NotifyReminderName);
    }
}
