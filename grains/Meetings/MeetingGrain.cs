namespace Actors.Meetings;

/// <summary>Owns one meeting: its definition, its personal links, its attendance and its choice of server.</summary>
/// <remarks>
/// One write stores a change together with its pending emails, before the caller gets an answer. The lists and the mail
/// queue follow, and a repeated request or a reminder completes them after a crash; only the participant counts may be
/// stale. If a write fails or conflicts, the grain deactivates, and the next call starts from what is stored.
/// </remarks>
internal sealed partial class MeetingGrain(
    [PersistentState(MeetingState.Name)] IPersistentState<MeetingState> state,
    ConferenceManager conferences,
    ConferenceWatch watch,
    HostAccounts hosts,
    InvitationOutbox outbox,
    PushReminders pushReminders,
    MeetingIndexer indexer,
    RecordingRemover recordings,
    MeetingExpiry expiry,
    MeetingSecrets secrets,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
) : Grain, IMeetingGrain, IRemindable, IMayBeEmpty
{
    /// <summary>The state as last stored. Interleaved calls read it, so they never see a write in progress.</summary>
    private MeetingState _saved = new();

    private IGrainTimer? _observationTimer;

    /// <summary>Fires daily for as long as anything is stored.</summary>
    private const string ExpiryReminderName = "expiry";

    /// <summary>Fires when a push reminder is due, or after closing the meeting was interrupted.</summary>
    private const string NotifyReminderName = "remind";

    /// <summary>Fires after rescheduling the meeting was interrupted.</summary>
    private const string RescheduleReminderName = "reschedule";

    private static readonly TimeSpan s_expiryCheckInterval = TimeSpan.FromDays(1);

    /// <summary>An erasure also covers recordings that a fast BigBlueButton clock dated in the future.</summary>
    private static readonly TimeSpan s_maxBbbClockSkew = TimeSpan.FromHours(12);

    private Guid Id => Guid.Parse(this.GetId());

    private MeetingKeys Keys => new(Id, secrets);

    private TimeZoneInfo Zone => organisation.Value.Zone;

    private DateTimeOffset? LastTimeRunning => watch.LastSeenRunning ?? _saved.Meeting?.LastTimeRunning;

    bool IMayBeEmpty.IsEmpty => _saved.Meeting is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _saved = state.State;
        return Task.CompletedTask;
    }

    public async Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command)
    {
        if (_saved.Meeting is { } existing)
        {
            await indexer.UpdateMeetingListAsync(Id, _saved);
            return (existing.Original ?? existing.Content).ContentEquals(command.Content)
                ? new(MeetingStatus.Done, await ToInfoAsync(existing))
                : new(MeetingStatus.NotUnique);
        }

        if (_saved.ErasedAt is not null)
        {
            // The keys of the shared links depend only on the GUID, so a new meeting would make the old links work.
            return new(MeetingStatus.NotUnique);
        }

        var meeting = MeetingRules.Create(command, time.GetUtcNow());
        var canWait = command.ToleratesOutage && meeting.GetStartTime(Zone) > meeting.Created;
        var (server, outcome) = await conferences.PlaceAsync(Id, meeting, canWait);
        if (server is null)
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        // Register the reminder before writing the state, so that a crash cannot leave a meeting that never expires.
        await this.RegisterOrUpdateReminder(ExpiryReminderName, s_expiryCheckInterval, s_expiryCheckInterval);
        await indexer.AddRecordsAsync([MeetingRecord.ForMeeting(Id, meeting)]);
        var placed = meeting.MoveTo(server) with { CreateAnswer = outcome.Conference?.CreateResponseValues ?? [] };
        await StoreAsync(_saved with { Meeting = placed });

        await indexer.UpdateMeetingListAsync(Id, _saved);
        LogCreated(Id, server);
        return new(MeetingStatus.Done, await ToInfoAsync(placed));
    }

    public async Task<MeetingInfo?> GetAsync()
    {
        if (_saved.Meeting is not { } meeting)
        {
            return null;
        }

        await RefreshPresenceAsync(meeting);
        await watch.CheckForOutageAsync(meeting);
        return await ToInfoAsync(meeting);
    }

    public async Task<RescheduleStatus> RescheduleAsync(RescheduleMeeting command)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return RescheduleStatus.UnknownMeeting;
        }

        if (meeting.Closed is not null)
        {
            return RescheduleStatus.Closed;
        }

        var move = new MeetingMove(meeting.Content, command, Zone);
        if (move.FindObstacle(time.GetUtcNow()) is { } obstacle)
        {
            return obstacle;
        }

        if (move.ChangesRecording && !await TryEndEmptyConferenceAsync(meeting))
        {
            return RescheduleStatus.ConferenceNotEnded;
        }

        if (move.ChangesAnything)
        {
            await this.RegisterRetryReminderAsync(RescheduleReminderName);
            if (move.ChangesStart)
            {
                // These notifications name the old time, and their IDs cannot be derived after the write.
                await pushReminders.DeleteAsync(Id, _saved.Links);
            }

            await StoreAsync(MeetingRules.Reschedule(_saved, move, watch.Presence, time.GetUtcNow()));
        }

        await FinishReschedulingAsync();
        return RescheduleStatus.Done;
    }

    public async Task<MeetingStatus> EndConferenceAsync(bool close)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (close)
        {
            await CloseAsync(cancel: false);
        }
        else if (_saved.Links.Exists(link => link.UsedBy is not null))
        {
            // A single-use link must not admit its browser to the next conference.
            await StoreAsync(_saved.WithEachLink(link => link with { UsedBy = null }));
        }

        return await conferences.EndAsync(Id, meeting);
    }

    public async Task<MeetingStatus> CancelAsync()
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (meeting is { Closed: not null, IsCancelled: false })
        {
            return MeetingStatus.TooLate;
        }

        await CloseAsync(cancel: true);

        await pushReminders.DeleteAsync(Id, _saved.Links);
        var status = await conferences.EndAsync(Id, meeting);

        // An unreachable BigBlueButton server matters only if it has people to disconnect.
        return watch.IsRunning ? status : MeetingStatus.Done;
    }

    public async Task<LinkOutcome> AddLinkAsync(AddLink command)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        var hash = await Keys.HashLinkAsync(command.Content);
        if (LinkRules.RejectNewLink(_saved, command.Content, hash, options.Value.MaxLinks) is { } rejection)
        {
            return new(rejection);
        }

        if (_saved.FindActiveLink(command.Content.Id) is { } existing)
        {
            if (command.Invites && existing.Invited is null)
            {
                var invited = existing.Invite(address: null, time.GetUtcNow());
                await StoreAsync(_saved.WithLink(invited));
                return await SendPendingEmailAsync(invited);
            }

            await FinishLinkChangeAsync();
            return new(LinkStatus.Done, await ToInfoAsync(existing));
        }

        var added = LinkRules.Create(_saved, command, await hosts.FindHolderAsync(command), time.GetUtcNow());
        await SchedulePushRemindersAsync(meeting, [.. _saved.Links, added]);
        await StoreLinkChangeAsync(LinkRules.Add(_saved, added));

        await FinishLinkChangeAsync();
        return new(LinkStatus.Done, await ToInfoAsync(added));
    }

    public async Task<LinkStatus> AssignHostAsync(AssignHost command)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return LinkStatus.UnknownMeeting;
        }

        if (meeting.Closed is not null)
        {
            return LinkStatus.Closed;
        }

        if (await hosts.FindActiveAccountAsync(command.Account) is not { } account)
        {
            return LinkStatus.UnknownHost;
        }

        var current = await hosts.IdentifyAsync(_saved.Links.Where(link => link.Revoked is null));
        var assignment = new HostAssignment(_saved, current, account, command);
        if (assignment.FindObstacle(options.Value.MaxLinks) is { } obstacle)
        {
            return obstacle;
        }

        if (assignment.ChangesAnything)
        {
            await StoreLinkChangeAsync(assignment.ToChange(time.GetUtcNow()));
        }

        await FinishLinkChangeAsync();
        return LinkStatus.Done;
    }

    public async Task<LinkOutcome> RevokeLinkAsync(string id, bool notifies = true)
    {
        // Look for the link first, so that a host who has just left still gets the cancellation that staff ask for.
        var active = _saved.FindActiveLink(id);
        if (await BeginChangeAsync() is null)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (active is null)
        {
            if (_saved.Links.FindLast(link => link.Content.Id == id) is not { } alreadyRevoked)
            {
                return new(LinkStatus.UnknownLink);
            }

            // Its cancellation email may still be pending.
            await FinishLinkChangeAsync();
            return new(LinkStatus.Done, await ToInfoAsync(alreadyRevoked));
        }

        var revoked = notifies ? active.Revoke(time.GetUtcNow()) : active.RevokeSilently(time.GetUtcNow());
        await StoreLinkChangeAsync(LinkRules.Revoke(_saved, revoked));

        await FinishLinkChangeAsync();
        return new(LinkStatus.Done, await ToInfoAsync(revoked));
    }

    public async Task<LinkOutcome> SendInvitationAsync(string id, string? address)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (_saved.FindActiveLink(id) is not { } link)
        {
            return new(LinkStatus.UnknownLink);
        }

        if (LinkRules.RejectInvitation(meeting, link) is { } rejection)
        {
            return new(rejection);
        }

        if (!LinkRules.IsRepeatedInvitation(link, time.GetUtcNow()))
        {
            link = link.Invite(address, time.GetUtcNow());
            await StoreAsync(_saved.WithLink(link));
        }

        return await SendPendingEmailAsync(link);
    }

    public async Task<bool> IsInvitationCurrentAsync(string mailId) =>
        _saved.Links.FirstOrDefault(known => InvitationSender.IsLatest(mailId, Id, known)) is { } link
        && await hosts.RevokeIfLeftAsync(link) is { Revoked: null };

    public async Task<bool> SetInvitationOnlyAsync(bool isInvitationOnly)
    {
        if (_saved.Meeting is null)
        {
            return false;
        }

        await StoreAsync(_saved with { IsInvitationOnly = isInvitationOnly });
        return true;
    }

    public async Task<ImmutableArray<LinkInfo>?> GetLinksAsync()
    {
        if (_saved.Meeting is null)
        {
            return null;
        }

        var links = await hosts.RevokeIfLeftAsync(_saved.Links);
        return [.. await Task.WhenAll(links.Select(ToInfoAsync))];
    }

    public async Task<LinkInfo?> FindLinkAsync(string key) =>
        await Keys.FindLinkAsync(_saved.Links, key) is { } link
            ? await ToInfoAsync(await hosts.RevokeIfLeftAsync(link))
            : null;

    public async Task UpdateListAsync()
    {
        if (await BeginChangeAsync() is null)
        {
            await indexer.RemoveRowsAsync(Id);
            return;
        }

        await indexer.UpdateMeetingListAsync(Id, _saved);
    }

    public async Task<JoinOutcome> JoinAsync(JoinMeeting command)
    {
        if (_saved.Meeting is not { } meeting || !await Keys.IsJoinKeyAsync(command.Role, command.Key))
        {
            return new(MeetingStatus.Unknown);
        }

        var rejection = JoinRules.RejectSharedLink(meeting, command.Role, _saved.IsInvitationOnly)
            ?? await RejectIfNotOpenAsync(meeting, command.Role, link: null);
        if (rejection is not null)
        {
            return rejection;
        }

        return command.IsPreview
            ? new(MeetingStatus.NeedsConfirmation)
            : await AdmitAsync(meeting, command, usedLink: null);
    }

    public async Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command)
    {
        if (_saved.Meeting is not { } meeting || await Keys.FindLinkAsync(_saved.Links, command.Key) is not { } link)
        {
            return new(new(MeetingStatus.Unknown), Link: null);
        }

        var info = await ToInfoAsync(link);
        var now = time.GetUtcNow();
        var rejection = JoinRules.RejectIfUnusable(meeting, link, command.Visitor, _saved.GetAttendance(), now)
            ?? (await hosts.HasLeftAsync(link) ? new JoinOutcome(MeetingStatus.Revoked) : null)
            ?? await RejectIfNotOpenAsync(meeting, link.Content.Role, link.Content)
            ?? JoinRules.RejectIfUnconfirmed(link, command);
        if (rejection is not null)
        {
            return new(rejection, info, meeting.Content);
        }

        var join = new JoinMeeting(link.Content.Role, command.Key, link.Content.Name);
        return new(await AdmitAsync(meeting, join, link.Use(command.Visitor, now)), info, meeting.Content);
    }

    public async Task<MeetingPresence?> GetPresenceAsync()
    {
        if (_saved.Meeting is not { } meeting)
        {
            return null;
        }

        await RefreshPresenceAsync(meeting);
        await watch.CheckForOutageAsync(meeting);
        return watch.Current;
    }

    public async Task UpdatePresenceAsync(string server, MeetingPresence presence)
    {
        if (_saved.Meeting is { } meeting && meeting.Server == server)
        {
            SetPresence(presence);
            await watch.PublishAsync(Id, meeting, presence);
        }
    }

    public async Task<bool> HandleEndedCallbackAsync(string token)
    {
        if (_saved.Meeting is not { } meeting || !await Keys.IsEndedTokenAsync(token))
        {
            return false;
        }

        // BigBlueButton does not sign the callback, so do not trust it. Poll to find out whether the conference has
        // really ended.
        conferences.ForgetConfirmation();
        await GrainFactory.GetBbbServerGrain(meeting.Server).PollUnlessRecentAsync();
        return true;
    }

    public Task<ImmutableArray<AttendanceEntry>> GetAttendanceAsync() => Task.FromResult(watch.GetAttendance(_saved));

    public async Task EraseLinkAsync(Guid recordId)
    {
        if (_saved.Meeting is { } meeting && ParticipantErasure.Find(Id, _saved, recordId) is { } erasure)
        {
            if (erasure.CoversRecordings)
            {
                await recordings.QueueDeletionAsync(Id, meeting, LastTimeRunning, time.GetUtcNow(), isErasure: true);
            }

            if (erasure.Link is { Content.Role: MeetingRole.User })
            {
                await ReplaceWaitingHostInvitationsAsync();
            }

            if (erasure.Link is { } link)
            {
                await pushReminders.DeleteAsync(Id, [link]);
            }

            await StoreAsync(await erasure.ApplyAsync(_saved, Keys, options.Value.MaxLinks));
        }

        await SendPendingEmailsAsync();
        await indexer.UpdateAppointmentAsync(Id, _saved);
        await indexer.UpdateRecordIndexAsync(Id, _saved);
    }

    public async Task EraseAsync(Guid recordId)
    {
        if (_saved.Meeting is { } meeting && MeetingRecord.GetId(Id, MeetingRecord.NoLink, meeting.Created) == recordId)
        {
            // Ignore the result, because an unreachable BigBlueButton server must not delay an erasure.
            await conferences.EndAsync(Id, meeting);
            await pushReminders.DeleteAsync(Id, _saved.Links);
            var startedBefore = time.GetUtcNow() + s_maxBbbClockSkew;
            await recordings.QueueDeletionAsync(Id, meeting, LastTimeRunning, startedBefore, isErasure: true);

            await StoreAsync(new MeetingState { ErasedAt = time.GetUtcNow() });
            ForgetConference();
        }

        if (_saved.Meeting is null)
        {
            await indexer.RemoveRowsAsync(Id);
        }
        else
        {
            await indexer.UpdateRecordIndexAsync(Id, _saved);
        }
    }

    public async Task<bool> DeleteIfExpiredAsync()
    {
        if (_saved.Meeting is { } meeting)
        {
            if (!await expiry.HasExpiredAsync(meeting, LastTimeRunning))
            {
                return false;
            }

            await recordings.QueueDeletionAsync(Id, meeting, LastTimeRunning, time.GetUtcNow(), isErasure: false);
        }

        var keepsErasureTime = await expiry.KeepsErasureTimeAsync(_saved);
        if (state.RecordExists && !keepsErasureTime)
        {
            await this.ClearIfStoredAsync(state);
            _saved = new MeetingState();
            ForgetConference();
            LogExpired(Id);
        }

        await indexer.RemoveRowsAsync(Id);
        await this.UnregisterReminderIfExistsAsync(NotifyReminderName);
        if (!keepsErasureTime)
        {
            await this.UnregisterReminderIfExistsAsync(ExpiryReminderName);
        }

        return true;
    }

    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        if (await GetPresenceAsync() is not null)
        {
            await watch.AddPageAsync(subscription, knownActivationId);
        }

        return watch.ActivationId;
    }

    public Task UnwatchAsync(PageSubscription subscription)
    {
        watch.RemovePage(subscription);
        return Task.CompletedTask;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) =>
        reminderName switch
        {
            NotifyReminderName when _saved.Meeting is { Closed: not null } => FinishClosingAsync(),
            NotifyReminderName => SendDuePushRemindersAsync(),
            RescheduleReminderName => FinishReschedulingAsync(),
            _ => RunDailyCheckAsync(),
        };

    private async Task StoreAsync(MeetingState next)
    {
        await this.StoreAsync(state, next);
        _saved = next;
    }

    /// <summary>
    /// Returns the meeting, or null if it does not exist. Every command that changes the dates or the participants
    /// starts here, because staff leave without notice to their meetings: their links are revoked first, so that the
    /// command's emails neither reach nor name them.
    /// </summary>
    private async Task<StoredMeeting?> BeginChangeAsync()
    {
        var links = await hosts.RevokeIfLeftAsync(_saved.Links);
        if (!links.SequenceEqual(_saved.Links))
        {
            await StoreAsync(_saved with { Links = links });
            await indexer.UpdateAppointmentAsync(Id, _saved);
        }

        return _saved.Meeting;
    }

    /// <summary>BigBlueButton keeps a conference's parameters until it ends, even if it is empty.</summary>
    private async Task<bool> TryEndEmptyConferenceAsync(StoredMeeting meeting)
    {
        await RefreshPresenceAsync(meeting);
        if (watch.Presence is null)
        {
            await GrainFactory.GetBbbServerGrain(meeting.Server).ForcePollAsync();
            await RefreshPresenceAsync(meeting);
        }

        return watch.Presence is { Running: false } && await conferences.EndAsync(Id, meeting) is MeetingStatus.Done;
    }

    private async Task FinishReschedulingAsync()
    {
        if (_saved.Meeting is { } meeting)
        {
            await indexer.UpdateMeetingListAsync(Id, _saved);
            await indexer.UpdateRecordIndexAsync(Id, _saved);
            await watch.NotifyPagesAsync();
            if (meeting.Closed is null)
            {
                await SchedulePushRemindersAsync(meeting, _saved.Links);
            }

            await SendPendingEmailsAsync();
        }

        await this.UnregisterReminderIfExistsAsync(RescheduleReminderName);
    }

    private async Task CloseAsync(bool cancel)
    {
        if (_saved.Meeting is { Closed: null })
        {
            await this.RegisterRetryReminderAsync(NotifyReminderName);
            await StoreAsync(MeetingRules.Close(_saved, cancel, watch.Presence, Zone, time.GetUtcNow()));
        }

        await FinishClosingAsync();
    }

    private async Task FinishClosingAsync()
    {
        await indexer.UpdateMeetingListAsync(Id, _saved);
        await watch.NotifyPagesAsync();
        await SendPendingEmailsAsync();
        await this.UnregisterReminderIfExistsAsync(NotifyReminderName);
    }

    private async Task StoreLinkChangeAsync(LinkChange change)
    {
        var dropped = change.FindLinkToDrop(_saved, options.Value.MaxLinks);
        if (dropped is not null)
        {
            // The dropped link may hold the only record that its cancellation has not been queued yet.
            await SendPendingEmailsAsync();
        }

        if (change.Added is { } added)
        {
            await indexer.AddRecordsAsync([MeetingRecord.ForLink(Id, added)]);
        }

        await StoreAsync(change.ApplyTo(_saved, dropped, Zone, time.GetUtcNow()));
        if (dropped is not null)
        {
            await indexer.UpdateRecordIndexAsync(Id, _saved);
        }
    }

    private async Task FinishLinkChangeAsync()
    {
        await indexer.UpdateAppointmentAsync(Id, _saved);
        await SendPendingEmailsAsync();
    }

    /// <summary>Queues the link's pending email, if any. Unlike in a batch, a failure reaches the caller.</summary>
    private async Task<LinkOutcome> SendPendingEmailAsync(StoredLink link)
    {
        if (link.HasToNotify)
        {
            await outbox.QueueAsync(Id, _saved, link);
            await StoreAsync(_saved.WithLink(link.MarkMailed()));
        }

        return new(LinkStatus.Done, await ToInfoAsync(link));
    }

    /// <summary>Queues all pending emails, and records that in one write however many links there are.</summary>
    private async Task SendPendingEmailsAsync()
    {
        var queued = await outbox.QueuePendingAsync(Id, _saved);
        if (queued.Count > 0)
        {
            await StoreAsync(_saved.WithEachLink(link => queued.Contains(link.Number) ? link.MarkMailed() : link));
        }
    }

    /// <summary>Takes back the hosts' waiting emails, which name guests, and makes new ones pending.</summary>
    private async Task ReplaceWaitingHostInvitationsAsync()
    {
        foreach (var host in _saved.Links.Where(link => link.Content.Role is MeetingRole.Agent))
        {
            var emails = await outbox.FindWaitingInvitationsAsync(Id, host);
            if (emails.Ids.Count > 0 && (host.Revoked is null || emails.IncludesCancellation))
            {
                await StoreAsync(_saved.WithLink(host.ReplaceInvitation(isFirst: emails.IncludesFirst)));
            }

            await outbox.EraseAsync(emails);
        }
    }

    /// <remarks>Call it before storing a new link. Otherwise a crash could leave the link without a reminder.</remarks>
    private async Task SchedulePushRemindersAsync(StoredMeeting meeting, List<StoredLink> links)
    {
        if (!PushReminders.HasRecipients(links))
        {
            return;
        }

        var now = time.GetUtcNow();
        if (links.Min(link => pushReminders.GetDueTime(meeting, link, now)) is { } due)
        {
            var delay = due > now ? due - now : TimeSpan.Zero;
            await this.RegisterOrUpdateReminder(NotifyReminderName, delay, ReminderExtensions.RetryInterval);
        }
        else
        {
            await this.UnregisterReminderIfExistsAsync(NotifyReminderName);
        }
    }

    private async Task SendDuePushRemindersAsync()
    {
        if (_saved.Meeting is not { } meeting || !PushReminders.HasRecipients(_saved.Links))
        {
            await this.UnregisterReminderIfExistsAsync(NotifyReminderName);
            return;
        }

        var now = time.GetUtcNow();
        foreach (var link in _saved.Links.Where(link => pushReminders.GetDueTime(meeting, link, now) <= now))
        {
            await pushReminders.SendOrSkipAsync(Id, meeting, link, now);
            await StoreAsync(_saved.WithLink(link with { IsReminded = true }));
        }

        await SchedulePushRemindersAsync(meeting, _saved.Links);
    }

    /// <summary>Returns why a participant cannot join at this time, or null.</summary>
    private async Task<JoinOutcome?> RejectIfNotOpenAsync(StoredMeeting meeting, MeetingRole role, LinkDefinition? link)
    {
        var rejection = JoinRules.RejectIfOutsideJoinWindow(meeting, role, link, watch.IsRunning, time.GetUtcNow());
        if (rejection is not null || !meeting.Content.WaitsForAgent || role is MeetingRole.Agent)
        {
            return rejection;
        }

        await RefreshPresenceAsync(meeting);
        if (watch.Presence is { Moderators: > 0 })
        {
            return null;
        }

        await watch.CheckForOutageAsync(meeting);
        return new JoinOutcome(MeetingStatus.WaitingForAgent, At: watch.OutageStart);
    }

    /// <summary>Ensures that the conference exists, and returns the join URL for an authorized participant.</summary>
    /// <param name="usedLink">
    /// The personal link after this use, or null for a shared link. It is stored only once the conference exists, so a
    /// BigBlueButton failure does not use up a single-use link.
    /// </param>
    private async Task<JoinOutcome> AdmitAsync(StoredMeeting meeting, JoinMeeting command, StoredLink? usedLink)
    {
        var outcome = await conferences.PrepareJoinAsync(Id, meeting, watch.IsRunning);
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        // Store the chosen server before returning the join URL, so that later participants go to the same server.
        var joined = MeetingRules.RecordJoin(meeting, conference.Server, command.Role, Zone, time.GetUtcNow());
        if (usedLink is not null)
        {
            await StoreAsync(_saved.WithLink(usedLink) with { Meeting = joined });
        }
        else if (joined != meeting)
        {
            await StoreAsync(_saved with { Meeting = joined });
        }

        return new(MeetingStatus.Done, await conferences.GetJoinUrlAsync(Id, meeting, conference, command, usedLink));
    }

    /// <summary>Reloads the participant counts if they are missing or stale.</summary>
    private async Task RefreshPresenceAsync(StoredMeeting meeting)
    {
        if (await watch.FindNewerPresenceAsync(Id, meeting) is { } presence)
        {
            SetPresence(presence);
        }
    }

    /// <remarks>Interleaved calls must not write, so a timer stores the change in a turn of its own.</remarks>
    private void SetPresence(MeetingPresence presence)
    {
        var hasEnded = watch.IsRunning && !presence.Running;
        watch.SetPresence(presence);
        if (hasEnded)
        {
            conferences.ForgetConfirmation();
        }

        if (presence.Running || hasEnded || _saved.GetAttendance().Any(entry => entry.IsPresent))
        {
            _observationTimer ??= this.RegisterGrainTimer(
                StoreObservationsAsync,
                TimeSpan.Zero,
                Timeout.InfiniteTimeSpan
            );
        }
    }

    private async Task StoreObservationsAsync()
    {
        _observationTimer?.Dispose();
        _observationTimer = null;
        var next = await watch.ApplyToAsync(Id, _saved);
        if (!ReferenceEquals(next, _saved))
        {
            await indexer.AddAttendeesAsync(Id, next.GetAttendance().Skip(_saved.GetAttendance().Length));
            await StoreAsync(next);
        }
    }

    private void ForgetConference()
    {
        conferences.ForgetConfirmation();
        watch.Forget();
    }

    /// <summary>Deletes what has expired, and completes the steps that a crash may have interrupted.</summary>
    private async Task RunDailyCheckAsync()
    {
        if (await DeleteIfExpiredAsync() || _saved.Meeting is not { } meeting)
        {
            return;
        }

        await SendPendingEmailsAsync();
        await indexer.UpdateMeetingListAsync(Id, _saved);
        if (await expiry.FindRecordingCutoffAsync(meeting, _saved.GetAttendance()) is { } cutoff)
        {
            await recordings.QueueDeletionAsync(Id, meeting, LastTimeRunning, cutoff, isErasure: false);
            await StoreAsync(MeetingRules.ExpireRecordingsAndAttendance(_saved, cutoff));
        }

        await indexer.UpdateRecordIndexAsync(Id, _saved);
    }

    private async Task<LinkInfo> ToInfoAsync(StoredLink link) => link.ToInfo(await Keys.DeriveLinkKeyAsync(link));

    private async Task<MeetingInfo> ToInfoAsync(StoredMeeting meeting) =>
        new(
            Id,
            meeting.Content,
            meeting.Created,
            meeting.Updated,
            watch.IsRunning,
            LastTimeRunning,
            watch.Presence?.Participants ?? 0,
            await Keys.DeriveJoinKeyAsync(MeetingRole.User),
            await Keys.DeriveJoinKeyAsync(MeetingRole.Agent),
            meeting.CreateAnswer,
            meeting.Server,
            meeting.Closed,
            meeting.IsCancelled,
            meeting.Revision,
            meeting.UsedServers,
            _saved.IsInvitationOnly,
            _saved.HasInvitees() || await hosts.HasAnyEndedAsync(_saved.Links, meeting.Closed),
            meeting.IsAdjourned,
            meeting.FormerNames,
            watch.OutageStart
        );

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Created meeting {Meeting} on BigBlueButton server {Server}."
    )]
    private partial void LogCreated(Guid meeting, string server);

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted expired meeting {Meeting}.")]
    private partial void LogExpired(Guid meeting);
}
