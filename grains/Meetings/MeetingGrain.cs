namespace Actors.Meetings;

/// <inheritdoc cref="IMeetingGrain"/>
/// <remarks>
/// The collaborators are scoped services. Orleans creates one scope per activation, so they share one
/// <see cref="SavedMeeting"/>, run in this grain's turns and need no locks.
/// </remarks>
internal sealed class MeetingGrain(
    [PersistentState(MeetingState.Name)] IPersistentState<MeetingState> state,
    MeetingLifecycle lifecycle,
    MeetingAdmission admission,
    PersonalLinks personalLinks,
    HostAssignment hostAssignment,
    MeetingIndexer indexer,
    ConferenceTracker tracker,
    AttendanceRecorder attendanceRecorder,
    MeetingEraser eraser,
    MeetingExpiry expiry,
    SavedMeeting saved
) : Grain, IMeetingGrain, IRemindable, IMayBeEmpty
{
    /// <summary>Fires daily for as long as anything is stored.</summary>
    public const string ExpiryReminderName = "expiry";

    /// <summary>Fires when a push reminder is due, or after closing the meeting was interrupted.</summary>
    public const string NotifyReminderName = "remind";

    /// <summary>Fires after rescheduling the meeting was interrupted.</summary>
    public const string RescheduleReminderName = "reschedule";

    bool IMayBeEmpty.IsEmpty => saved.Meeting is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        saved.Attach(this, state);
        return Task.CompletedTask;
    }

    public Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command) => lifecycle.CreateAsync(command);

    public Task<MeetingInfo?> GetAsync() => lifecycle.GetAsync();

    public async Task<RescheduleStatus> RescheduleAsync(RescheduleMeeting command)
    {
        await personalLinks.RevokeFormerHostsAsync();
        return await lifecycle.RescheduleAsync(command);
    }

    public async Task<MeetingStatus> EndConferenceAsync(bool close)
    {
        await personalLinks.RevokeFormerHostsAsync();
        return await lifecycle.EndConferenceAsync(close);
    }

    public async Task<MeetingStatus> CancelAsync()
    {
        await personalLinks.RevokeFormerHostsAsync();
        return await lifecycle.CancelAsync();
    }

    public Task<LinkOutcome> AddLinkAsync(AddLink command) => personalLinks.AddAsync(command);

    public Task<LinkStatus> AssignHostAsync(AssignHost command) => hostAssignment.AssignAsync(command);

    public async Task UpdateListAsync()
    {
        if (saved.Meeting is null)
        {
            await indexer.RemoveRowsAsync();
            return;
        }

        await personalLinks.RevokeFormerHostsAsync();
        await indexer.UpdateMeetingListAsync();
    }

    public Task<ImmutableArray<LinkInfo>?> GetLinksAsync() => personalLinks.ListAsync();

    public Task<LinkInfo?> FindLinkAsync(string key) => personalLinks.FindAsync(key);

    public Task<LinkOutcome> RevokeLinkAsync(string id, bool notifies = true) =>
        personalLinks.RevokeAsync(id, notifies);

    public Task<LinkOutcome> SendInvitationAsync(string id, string? address) =>
        personalLinks.SendInvitationAsync(id, address);

    public Task<bool> SetInvitationOnlyAsync(bool isInvitationOnly) =>
        admission.SetInvitationOnlyAsync(isInvitationOnly);

    public Task<JoinOutcome> JoinAsync(JoinMeeting command) => admission.JoinAsync(command);

    public Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command) => admission.JoinByLinkAsync(command);

    public Task<MeetingPresence?> GetPresenceAsync() => tracker.GetPresenceAsync();

    public Task UpdatePresenceAsync(string server, MeetingPresence presence) =>
        tracker.UpdatePresenceAsync(server, presence);

    public Task<bool> HandleEndedCallbackAsync(string token) => tracker.HandleEndedCallbackAsync(token);

    public Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId) =>
        tracker.WatchAsync(subscription, knownActivationId);

    public Task UnwatchAsync(PageSubscription subscription) => tracker.UnwatchAsync(subscription);

    public Task<ImmutableArray<AttendanceEntry>> GetAttendanceAsync() => attendanceRecorder.ListAsync();

    public Task EraseLinkAsync(Guid recordId) => eraser.EraseLinkAsync(recordId);

    public Task EraseAsync(Guid recordId) => eraser.EraseAsync(recordId);

    public Task<bool> DeleteIfExpiredAsync() => expiry.DeleteIfExpiredAsync();

    public Task ReceiveReminder(string reminderName, TickStatus status) =>
        reminderName switch
        {
            NotifyReminderName => lifecycle.NotifyParticipantsAsync(),
            RescheduleReminderName => lifecycle.FinishReschedulingAsync(),
            _ => expiry.RunDailyCheckAsync(),
        };
}
