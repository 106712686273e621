namespace Actors.Meetings;

/// <summary>Creates, describes, reschedules, closes and cancels a meeting.</summary>
/// <remarks>
/// One write stores a change together with its pending emails. An Orleans reminder that is registered before this write
/// completes the remaining steps after a failure.
/// </remarks>
internal sealed partial class MeetingLifecycle(
    ConferenceManager conferences,
    ConferenceTracker tracker,
    InvitationOutbox outbox,
    PushReminders pushReminders,
    MeetingIndexer indexer,
    SavedMeeting saved,
    HostAccounts hosts,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
)
{
    private static readonly TimeSpan s_expiryCheckInterval = TimeSpan.FromDays(1);

    private bool HasGuestAttended =>
        tracker.Presence?.Participants > tracker.Presence?.Moderators
        || saved.Attendance.Any(entry => !entry.IsModerator);

    public async Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command)
    {
        if (saved.Meeting is { } existing)
        {
            await indexer.UpdateMeetingListAsync();
            return (existing.Original ?? existing.Content).ContentEquals(command.Content)
                ? new(MeetingStatus.Done, await ToInfoAsync(existing))
                : new(MeetingStatus.NotUnique);
        }

        if (saved.State.ErasedAt is not null)
        {
            // The keys of the shared links depend only on the GUID, so a new meeting would make the old links work.
            return new(MeetingStatus.NotUnique);
        }

        var now = time.GetUtcNow();
        var next = new StoredMeeting(
            command.Content,
            command.Address,
            now,
            now,
            Server: "",
            UsedServers: [],
            CreateAnswer: [],
            LastTimeRunning: null
        );
        var outcome = await conferences.FindOrCreateAsync(next);
        var server = outcome.Conference?.Server;
        var canWait = command.ToleratesOutage && next.GetStartTime(organisation.Value.Zone) > now;
        if (outcome.Status is MeetingStatus.Unavailable && canWait)
        {
            server = await conferences.ChooseServerAsync(command.Content.Slug);
        }

        if (server is null)
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        // Register the reminder before writing the state, so that a crash cannot leave a meeting that never expires.
        await saved.Grain.RegisterOrUpdateReminder(
            MeetingGrain.ExpiryReminderName,
            s_expiryCheckInterval,
            s_expiryCheckInterval
        );
        await indexer.AddRecordsAsync([MeetingRecord.ForMeeting(saved.Id, next)]);
        await saved.StoreAsync(
            saved.State with
            {
                Meeting = next.MoveTo(server) with { CreateAnswer = outcome.Conference?.CreateResponseValues ?? [] },
            }
        );
        await indexer.UpdateMeetingListAsync();
        LogCreated(saved.Id, server);
        return new(MeetingStatus.Done, await ToInfoAsync(saved.Meeting!));
    }

    public async Task<MeetingInfo?> GetAsync()
    {
        if (saved.Meeting is not { } meeting)
        {
            return null;
        }

        await tracker.RefreshPresenceAsync();
        return await ToInfoAsync(meeting);
    }

    public async Task<RescheduleStatus> RescheduleAsync(RescheduleMeeting command)
    {
        if (saved.Meeting is not { } meeting)
        {
            return RescheduleStatus.UnknownMeeting;
        }

        if (meeting.Closed is not null)
        {
            return RescheduleStatus.Closed;
        }

        var move = new MeetingMove(meeting.Content, command, organisation.Value.Zone);
        if (move.ChangesAnything)
        {
            if (move.End <= time.GetUtcNow())
            {
                return RescheduleStatus.InThePast;
            }

            if (move.ClosesTooEarly)
            {
                return RescheduleStatus.ClosesTooEarly;
            }

            if (move.OpensTooLate)
            {
                return RescheduleStatus.OpensTooLate;
            }

            if (move.ChangesRecording && !await TryEndEmptyConferenceAsync(meeting))
            {
                return RescheduleStatus.ConferenceNotEnded;
            }

            await StoreMoveAsync(meeting, move);
        }

        await FinishReschedulingAsync();
        return RescheduleStatus.Done;
    }

    public async Task FinishReschedulingAsync()
    {
        if (saved.Meeting is { } meeting)
        {
            await indexer.UpdateMeetingListAsync();
            await indexer.UpdateRecordIndexAsync();
            await tracker.NotifyWatchersAsync();
            if (meeting.Closed is null)
            {
                await pushReminders.ScheduleNextAsync(meeting, saved.Links);
            }

            await outbox.SendAllPendingAsync(meeting);
        }

        await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.RescheduleReminderName);
    }

    public async Task<MeetingStatus> EndConferenceAsync(bool close)
    {
        if (saved.Meeting is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (close)
        {
            await CloseAsync(meeting);
        }
        else if (saved.Links.Any(link => link.UsedBy is not null))
        {
            // A single-use link must not admit its browser to the next conference.
            var links = saved.Links.Select(link => link with { UsedBy = null });
            await saved.StoreAsync(saved.State with { Links = [.. links] });
        }

        return await conferences.EndAsync(meeting);
    }

    public async Task<MeetingStatus> CancelAsync()
    {
        if (saved.Meeting is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (meeting is { Closed: not null, IsCancelled: false })
        {
            return MeetingStatus.TooLate;
        }

        await CloseAsync(meeting, cancel: true);
        await pushReminders.DeleteAsync(saved.Links);
        var status = await conferences.EndAsync(meeting);

        // An unreachable BigBlueButton server matters only if it has people to disconnect.
        return tracker.IsRunning ? status : MeetingStatus.Done;
    }

    /// <summary>Finishes an interrupted closing, or else sends the push reminders that are due.</summary>
    public async Task NotifyParticipantsAsync()
    {
        if (saved.Meeting is { Closed: not null } closed)
        {
            await CloseAsync(closed);
            return;
        }

        await pushReminders.SendDueAsync();
    }

    /// <summary>BigBlueButton keeps a conference's parameters until it ends, even if it is empty.</summary>
    private async Task<bool> TryEndEmptyConferenceAsync(StoredMeeting meeting) =>
        await tracker.IsKnownToBeEmptyAsync(meeting) && await conferences.EndAsync(meeting) is MeetingStatus.Done;

    private async Task StoreMoveAsync(StoredMeeting meeting, MeetingMove move)
    {
        await saved.Grain.RegisterRetryReminderAsync(MeetingGrain.RescheduleReminderName);
        if (move.ChangesStart)
        {
            // These notifications name the old time, and their IDs cannot be derived after the write.
            await pushReminders.DeleteAsync(saved.Links);
        }

        var now = time.GetUtcNow();
        var moved = meeting with
        {
            Content = move.Content,
            Original = meeting.Original ?? meeting.Content,
            FormerNames = meeting.GetFormerNamesAfter(move.Content.Name),
            Revision = meeting.Revision + 1,
            IsAdjourned = move.ChangesStart ? HasGuestAttended : meeting.IsAdjourned,
            Updated = now,
        };
        var links = saved.Links.Select(link => move.Apply(link, now));
        await saved.StoreAsync(saved.State with { Meeting = moved, Links = [.. links] });
    }

    private async Task CloseAsync(StoredMeeting meeting, bool cancel = false)
    {
        if (meeting.Closed is null)
        {
            // Register the Orleans reminder first. If this call fails partway, the reminder finishes closing the
            // meeting.
            await saved.Grain.RegisterRetryReminderAsync(MeetingGrain.NotifyReminderName);

            // Revoking a link sends its invitee a calendar cancellation. Closing a meeting that has taken place must
            // leave it in the calendars.
            var now = time.GetUtcNow();
            var links = saved.Links.Select(link =>
                link.Revoked is null && (cancel || IsStillAhead(meeting, link, now)) ? link.Revoke(now) : link
            );
            var closed = meeting with { Closed = now, IsCancelled = cancel };
            await saved.StoreAsync(saved.State with { Meeting = closed, Links = [.. links] });
        }

        await indexer.UpdateMeetingListAsync();
        await tracker.NotifyWatchersAsync();
        await outbox.SendAllPendingAsync(meeting);
        await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.NotifyReminderName);
    }

    /// <summary>An attended meeting has taken place, unless it is adjourned or the link opens later.</summary>
    private bool IsStillAhead(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isHeld = HasGuestAttended && !meeting.IsAdjourned;
        var start = isHeld ? link.Content.NotBefore : meeting.GetStartTime(organisation.Value.Zone, link);
        return start > now;
    }

    private async Task<MeetingInfo> ToInfoAsync(StoredMeeting meeting) =>
        new(
            saved.Id,
            meeting.Content,
            meeting.Created,
            meeting.Updated,
            tracker.IsRunning,
            tracker.LastTimeRunning,
            tracker.Presence?.Participants ?? 0,
            await saved.Keys.DeriveJoinKeyAsync(MeetingRole.User),
            await saved.Keys.DeriveJoinKeyAsync(MeetingRole.Agent),
            meeting.CreateAnswer,
            meeting.Server,
            meeting.Closed,
            meeting.IsCancelled,
            meeting.Revision,
            meeting.UsedServers,
            saved.IsInvitationOnly,
            saved.HasInvitees || await hosts.HasAnyEndedAsync(saved.Links, meeting.Closed),
            meeting.IsAdjourned,
            meeting.FormerNames
        );

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Created meeting {Meeting} on BigBlueButton server {Server}."
    )]
    private partial void LogCreated(Guid meeting, string server);
}
