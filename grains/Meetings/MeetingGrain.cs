namespace Actors.Meetings;

/// <summary>Owns one meeting: its definition, its personal links, its attendance and its choice of server.</summary>
/// <remarks>
/// A command decides on the next state with pure rules, and passes it to <see cref="CommitAsync"/>. Lists, emails and
/// pushes then follow from the stored state in <see cref="MeetingReconciler"/>, also after a crash. Joins and
/// polls only store what was observed. If a write fails or conflicts, the grain deactivates, and the next call starts
/// from what is stored.
/// </remarks>
internal sealed partial class MeetingGrain(
    [PersistentState(MeetingState.Name)] IPersistentState<MeetingState> state,
    MeetingReconciler reconciler,
    MeetingEraser eraser,
    ConferenceManager conferences,
    ConferenceWatch watch,
    HostAccounts hosts,
    MeetingSecrets secrets,
    RestoreGate gate,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<MeetingGrain> logger
) : Grain, IMeetingGrain, IRemindable, IMayBeEmpty
{
    /// <summary>The meeting's only Orleans reminder. It repeats every minute until its work has succeeded.</summary>
    internal const string ReminderName = "reconcile";

    /// <summary>The state as last stored. Interleaved calls read it, so they never see a write in progress.</summary>
    private MeetingState _saved = new();

    private IGrainTimer? _observationTimer;

    private Guid Id => Guid.Parse(this.GetId());

    private MeetingKeys Keys => new(Id, secrets);

    private TimeZoneInfo Zone => organisation.Value.Zone;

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
            await ReconcileAsync();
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

        var placed = meeting.MoveTo(server) with { CreateAnswer = outcome.Conference?.CreateResponseValues ?? [] };
        await CommitAsync(_saved with { Meeting = placed });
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

        var current = move.ChangesStart ? await reconciler.PrepareMoveAsync(Id, _saved, move.Start) : _saved;
        await CommitAsync(
            move.ChangesAnything
                ? MeetingRules.Reschedule(current, move, watch.Presence, Zone, time.GetUtcNow())
                : _saved,
            command.Reason
        );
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
            await CommitAsync(MeetingRules.Close(_saved, cancel: false, watch.Presence, Zone, time.GetUtcNow()));
        }
        else if (_saved.Links.Exists(link => link.UsedBy is not null))
        {
            // A single-use link must not admit its browser to the next conference.
            await CommitAsync(_saved.WithEachLink(link => link with { UsedBy = null }));
        }

        return await conferences.EndAsync(Id, meeting);
    }

    public async Task<MeetingStatus> CancelAsync(string? reason = null)
    {
        if (await BeginChangeAsync() is not { } meeting)
        {
            return MeetingStatus.Unknown;
        }

        if (meeting is { Closed: not null, IsCancelled: false })
        {
            return MeetingStatus.TooLate;
        }

        await CommitAsync(MeetingRules.Cancel(_saved, reason, Zone, time.GetUtcNow()));
        var status = await conferences.EndAsync(Id, meeting, mayHaveParticipants: watch.IsRunning);

        // An unreachable BigBlueButton server matters only if it has people to disconnect.
        return watch.IsRunning ? status : MeetingStatus.Done;
    }

    public async Task<LinkOutcome> AddLinkAsync(AddLink command)
    {
        if (await BeginChangeAsync() is null)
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
            var isFirstInvitation = command.Invites && existing.Invited is null;
            var link = isFirstInvitation ? existing.Invite(address: null, time.GetUtcNow()) : existing;
            await CommitAsync(isFirstInvitation ? _saved.WithLink(link) : _saved);
            return new(LinkStatus.Done, await ToInfoAsync(link));
        }

        var added = LinkRules.Create(_saved, command, await hosts.FindHolderAsync(command), time.GetUtcNow());
        await CommitAsync(await ApplyAsync(LinkRules.Add(_saved, added)));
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

        if (!assignment.ChangesAnything)
        {
            await ReconcileAsync();
            return LinkStatus.Done;
        }

        var assigned = await ApplyAsync(assignment.ToChange(time.GetUtcNow()));
        await CommitAsync(assignment.IsHandOver ? SharedHostLink.Replace(assigned) : assigned);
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

            await ReconcileAsync();
            return new(LinkStatus.Done, await ToInfoAsync(alreadyRevoked));
        }

        var revoked = notifies ? active.Revoke(time.GetUtcNow()) : active.RevokeSilently(time.GetUtcNow());
        await CommitAsync(await ApplyAsync(LinkRules.Revoke(_saved, revoked)));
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

        var isRepeated = LinkRules.IsRepeatedInvitation(link, time.GetUtcNow());
        var invited = isRepeated ? link : link.Invite(address, time.GetUtcNow());
        await CommitAsync(isRepeated ? _saved : _saved.WithLink(invited));

        // The reconciler skips an email that cannot be queued, which this request must not report as sent.
        var isQueued = _saved.FindActiveLink(id) is { HasToNotify: false };
        return isQueued ? new(LinkStatus.Done, await ToInfoAsync(invited)) : new(LinkStatus.NotInvitable);
    }

    public async Task<LinkStatus> SetDeclinedAsync(string key, bool isDeclined)
    {
        if (await Keys.FindLinkAsync(_saved.Links, key) is not { } link || await BeginChangeAsync() is not { } meeting)
        {
            return LinkStatus.UnknownLink;
        }

        if (!DeclineRules.CanAnswer(meeting, link, Zone, time.GetUtcNow()))
        {
            return LinkStatus.Closed;
        }

        // Finish an interrupted report first. Otherwise, the opposite answer would look as if nothing had changed.
        await ReconcileAsync();
        await CommitAsync(DeclineRules.Answer(_saved, link.Number, isDeclined, time.GetUtcNow()));
        return LinkStatus.Done;
    }

    public async Task<bool> IsEmailCurrentAsync(string mailId) =>
        EmailRules.FindRecipientIfCurrent(mailId, Id, _saved, Zone, time.GetUtcNow()) is { } link
        && await hosts.RevokeIfLeftAsync(link) is { Revoked: null };

    public async Task<bool> SetInvitationOnlyAsync(bool isInvitationOnly)
    {
        if (_saved.Meeting is null)
        {
            return false;
        }

        await CommitAsync(_saved with { IsInvitationOnly = isInvitationOnly });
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
        await BeginChangeAsync();
        await ReconcileAsync();
    }

    public async Task<JoinOutcome> JoinAsync(JoinMeeting command)
    {
        if (_saved.Meeting is not { } meeting)
        {
            return new(MeetingStatus.Unknown);
        }

        if (!await Keys.IsJoinKeyAsync(_saved, command.Role, command.Key))
        {
            var isReplaced =
                command.Role is MeetingRole.Agent && await Keys.IsReplacedAgentKeyAsync(_saved, command.Key);
            return new(isReplaced ? MeetingStatus.HostChanged : MeetingStatus.Unknown);
        }

        var rejection = JoinRules.RejectSharedLink(meeting, command.Role, _saved.IsInvitationOnly)
            ?? await RejectIfNotOpenAsync(meeting, command.Role, link: null);
        if (command.IsPreview)
        {
            return rejection ?? new(MeetingStatus.NeedsConfirmation);
        }

        var outcome = rejection ?? await AdmitAsync(meeting, command, usedLink: null);
        Observe(link: null, command.Role, JoinRules.GetVisitKind(outcome));
        return outcome;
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
        var join = new JoinMeeting(link.Content.Role, command.Key, link.Content.Name);
        var outcome = rejection ?? await AdmitAsync(meeting, join, link.Use(command.Visitor, now));
        Observe(link, link.Content.Role, JoinRules.GetVisitKind(outcome, link, command));
        return new(outcome, info, meeting.Content);
    }

    public async Task ReportWaitAsync(string key)
    {
        var link = await Keys.FindLinkAsync(_saved.Links, key);
        Observe(link, link?.Content.Role ?? MeetingRole.User, VisitKind.Waited);
    }

    public async Task ReportRefusalAsync(string key)
    {
        var link = await Keys.FindLinkAsync(_saved.Links, key);
        if (link?.Revoked is null && (link?.Content.Role ?? await Keys.FindSharedRoleAsync(_saved, key)) is { } role)
        {
            Observe(link, role, VisitKind.ReportedRefusal);
        }
    }

    public Task<ImmutableArray<MeetingWait>> GetWaitsAsync() =>
        Task.FromResult(_saved.Meeting is null ? [] : _saved.Evidence.ListWaits(_saved));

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

    public Task StageSampleAsync(ImmutableArray<SampleVisit> visits) =>
        CommitAsync(SampleMeeting.Stage(Id, _saved, visits, Zone));

    public async Task EraseLinkAsync(Guid recordId)
    {
        await StoreObservationsAsync();
        if (_saved.Meeting is not { } meeting || ParticipantErasure.Find(Id, _saved, recordId) is not { } erasure)
        {
            await ReconcileAsync();
            return;
        }

        if (erasure.Link is { Content.Role: MeetingRole.User })
        {
            // Do not reconcile yet, because the new emails would name the guest again.
            var (replaced, mailIds) = await eraser.ReplaceHostEmailsAsync(Id, _saved);
            await StoreAsync(replaced);
            await eraser.EraseEmailsAsync(mailIds);
        }

        await eraser.EraseParticipantAsync(Id, meeting, erasure);
        var rest = await erasure.ApplyAsync(_saved, Keys, options.Value.MaxLinks);
        await CommitAsync(new OutcomeRules(_saved, Zone).KeepOutcome(rest, time.GetUtcNow()));
    }

    public async Task EraseAsync(Guid recordId)
    {
        if (
            _saved.Meeting is not { } meeting
            || MeetingRecord.GetId(Id, MeetingRecord.NoLink, meeting.Created) != recordId
        )
        {
            await ReconcileAsync();
            return;
        }

        // Ignore the result, because an unreachable BigBlueButton server must not delay an erasure. After a restore,
        // everything waits for this call, and the original erasure has ended the conference.
        if (gate.IsOpen)
        {
            await conferences.EndAsync(Id, meeting);
        }

        await StoreObservationsAsync();
        await CommitAsync(await eraser.EraseMeetingAsync(Id, _saved));
        ForgetConference();
    }

    public async Task<bool> ApplyRetentionAsync()
    {
        await StoreObservationsAsync();
        if (await eraser.ExpireAsync(Id, _saved) is { } kept)
        {
            await CommitAsync(kept);
            return _saved.Meeting is null;
        }

        if (_saved.Meeting is not null)
        {
            await RecordAsync(new MeetingState());
        }

        if (state.RecordExists)
        {
            // The state may hold the event of the deletion. The reminder stays until the state is cleared.
            await reconciler.ReconcileAsync(Id, _saved);
            await this.ClearIfStoredAsync(state);
            _saved = new MeetingState();
            ForgetConference();
            LogExpired(Id);
        }

        await ReconcileAsync();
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

    /// <remarks>Applying the retention periods ends by reconciling, as every command does.</remarks>
    public Task ReceiveReminder(string reminderName, TickStatus status) => ApplyRetentionAsync();

    /// <summary>Stores a command's decision, and brings everything else in line with it.</summary>
    /// <param name="next">
    /// The next state. A command that changes nothing passes the stored one, because it may be the retry of a request
    /// that was interrupted after its write.
    /// </param>
    /// <param name="reason">Staff's note for the history, or null.</param>
    private async Task CommitAsync(MeetingState next, string? reason = null)
    {
        if (!ReferenceEquals(next, _saved))
        {
            await RecordAsync(next, reason);
        }

        await ReconcileAsync();
    }

    /// <summary>Stores a change with the entries of its history and its webhook event.</summary>
    private async Task RecordAsync(MeetingState next, string? reason = null)
    {
        // Register the reminder first, so that no crash can leave a stored change without its effects.
        await this.RegisterRetryReminderAsync(ReminderName);
        var changes = new MeetingChanges(Id, ActorContext.Current, Zone, time.GetUtcNow());

        // Record first, because a shared host link that the command itself has replaced marks a hand-over.
        await StoreAsync(SharedHostLink.ReplaceIfHostIsRemoved(_saved, changes.Record(_saved, next, reason)));
    }

    /// <summary>Carries out what follows from the stored state, and sets the reminder to the next due work.</summary>
    private async Task ReconcileAsync()
    {
        await watch.NotifyPagesAsync();
        await StoreAsync(await reconciler.ReconcileAsync(Id, _saved));
        if (reconciler.GetNextDueTime(_saved) is { } due)
        {
            var delay = due - time.GetUtcNow();
            await this.RegisterOrUpdateReminder(
                ReminderName,
                delay > TimeSpan.Zero ? delay : TimeSpan.Zero,
                ReminderExtensions.RetryInterval
            );
        }
        else
        {
            await this.UnregisterReminderIfExistsAsync(ReminderName);
        }
    }

    private async Task StoreAsync(MeetingState next)
    {
        if (!ReferenceEquals(next, _saved))
        {
            await this.StoreAsync(state, next);
            _saved = next;
        }
    }

    /// <summary>
    /// Returns the meeting, or null if it does not exist. Every command that changes the dates or the participants
    /// starts here, because staff leave without notice to their meetings: their links are revoked first, so that the
    /// command's emails neither reach nor name them.
    /// </summary>
    private async Task<StoredMeeting?> BeginChangeAsync()
    {
        await StoreObservationsAsync();
        var links = await hosts.RevokeIfLeftAsync(_saved.Links);
        if (!links.SequenceEqual(_saved.Links))
        {
            await CommitAsync(_saved with { Links = links });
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

    /// <summary>Returns the state after a change to the links.</summary>
    private async Task<MeetingState> ApplyAsync(LinkChange change)
    {
        var dropped = change.FindLinkToDrop(_saved, options.Value.MaxLinks);
        if (dropped is not null)
        {
            // The dropped link may hold the only record that its cancellation has not been queued yet.
            await ReconcileAsync();
        }

        return change.ApplyTo(_saved, dropped, Zone, time.GetUtcNow());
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
        if (usedLink is not null && _saved.FindActiveLink(usedLink.Content.Id) is { Declined: not null })
        {
            // The guest has come after all. This is the only join that has effects to reconcile.
            await CommitAsync(_saved.WithLink(usedLink) with { Meeting = joined });
        }
        else if (usedLink is not null)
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
            StoreObservationsSoon();
        }
    }

    private void Observe(StoredLink? link, MeetingRole role, VisitKind? kind)
    {
        if (kind is not null && _saved.Meeting is not null)
        {
            watch.AddSighting(link, role, kind.Value);
            StoreObservationsSoon();
        }
    }

    /// <remarks>Interleaved calls must not write and a join must not wait, so a timer stores them in its own turn.</remarks>
    private void StoreObservationsSoon() =>
        _observationTimer ??= this.RegisterGrainTimer(StoreObservationsAsync, TimeSpan.Zero, Timeout.InfiniteTimeSpan);

    /// <summary>Stores the observations that wait for the timer. Call it before deciding by them.</summary>
    private async Task StoreObservationsAsync()
    {
        if (_observationTimer is null)
        {
            return;
        }

        _observationTimer.Dispose();
        _observationTimer = null;
        var next = await watch.ApplyToAsync(Id, _saved);
        await reconciler.IndexArrivalsAsync(Id, _saved, next);
        if (reconciler.HasNews(next))
        {
            await CommitAsync(next);
        }
        else
        {
            await StoreAsync(next);
        }
    }

    private void ForgetConference()
    {
        conferences.ForgetConfirmation();
        watch.Forget();
    }

    private async Task<LinkInfo> ToInfoAsync(StoredLink link)
    {
        // Read the meeting before awaiting, because an interleaved call can outlast its erasure.
        var meeting = _saved.Meeting;
        var isUnreached = EmailRules.HasMissedMeeting(_saved, link, Zone);
        return link.ToInfo(await Keys.DeriveLinkKeyAsync(link), meeting, Zone) with { IsUnreached = isUnreached };
    }

    private async Task<MeetingInfo> ToInfoAsync(StoredMeeting meeting) =>
        new(
            Id,
            meeting.Content,
            meeting.Created,
            meeting.Updated,
            watch.IsRunning,
            watch.LastSeenRunning ?? meeting.LastTimeRunning,
            watch.Presence?.Participants ?? 0,
            await Keys.DeriveJoinKeyAsync(_saved, MeetingRole.User),
            await Keys.DeriveJoinKeyAsync(_saved, MeetingRole.Agent),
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
            watch.OutageStart,
            _saved.Meeting is null ? null : new OutcomeRules(_saved, Zone).Find(time.GetUtcNow()),
            meeting.CancellationReason
        )
        {
            EarlierDates = [.. _saved.Occurrences.Select(earlier => new EarlierDate(earlier.Start, earlier.Outcome))],
        };

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Created meeting {Meeting} on BigBlueButton server {Server}."
    )]
    private partial void LogCreated(Guid meeting, string server);

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted expired meeting {Meeting}.")]
    private partial void LogExpired(Guid meeting);
}
