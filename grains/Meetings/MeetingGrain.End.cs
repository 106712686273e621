namespace Actors.Meetings;

/// <summary>Ending the conference, and closing the meeting for good.</summary>
internal sealed partial class MeetingGrain
{
    public async Task<MeetingStatus> EndAsync(bool closes)
    {
        if (_meeting is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (closes)
        {
            await CloseAsync(meeting);
        }

        _conference = null;
        if (!(await servers.ReadOrLastAsync()).All.ContainsKey(meeting.Server))
        {
            return MeetingStatus.Done;
        }

        var password = await secrets.DeriveAsync(ModeratorPurpose, Id, CancellationToken.None);
        try
        {
            await bbb.EndAsync(meeting.Server, $"{Id:D}", password, CancellationToken.None);
        }
        catch (IOException failure)
        {
            LogUnreachable(meeting.Server, Id, failure.Message);
            return MeetingStatus.Unavailable;
        }

        // refreshes who is in it
        await GrainFactory.GetBbbServerGrain(meeting.Server).HasEndedAsync(Id);
        return MeetingStatus.Done;
    }

    private async Task CloseAsync(StoredMeeting meeting)
    {
        if (meeting.Closed is null)
        {
            // finishes the closing if this request does not
            await this.RegisterOrUpdateReminder(Remind, BetweenTries, BetweenTries);
            // appointments that lie ahead are taken out of the calendars
            var now = time.GetUtcNow();
            var links = _links.Select(link =>
                link.Revoked is null && StartOf(meeting, link) > now ? link.RevokedAt(now) : link
            );
            await StoreAsync(state.State with { Meeting = meeting with { Closed = now }, Links = [.. links] });
        }

        await UpdateListAsync();
        await _watchers.NotifyAsync(new PresencePush(_presence ?? MeetingPresence.Nobody(time.GetUtcNow())));
        await SendPendingInvitationsAsync(meeting);
        await EndReminderAsync(Remind);
    }
}
