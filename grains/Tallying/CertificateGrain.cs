using Orleans.Storage;

namespace Actors.Tallying;

/// <summary>Owns one certificate: its values, and its check-in state, which follows from its scans.</summary>
/// <remarks>
/// Every change is stored before the answer. Scans and reads use the state in memory, and the other commands reload it
/// first, because a duplicate activation, a bulk insert or the erasure of a campaign may have written the row. The
/// database rejects a write that is based on an outdated state: a scan then reloads and retries, and any other command
/// fails and deactivates the grain.
/// </remarks>
// Most tickets are scanned once, and activating one again costs a single read.
[CollectionAgeLimit(Minutes = 2)]
[CampaignPlacement]
[GrainType("certificate")]
internal sealed partial class CertificateGrain(
    CertificateStore store,
    EventSessionStore sessions,
    ITallyLog tallyLog,
    EntryRulesCache entryRules,
    ScanDecider decider,
    StayAmender stays,
    CertificateWriter writer,
    WalkInIssuer walkIns,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<CertificateGrain> logger
) : Grain, ICertificateGrain, IMayBeEmpty, IMovesWithCampaign
{
    private const int MaxAttempts = 5;

    /// <summary>The certificate's row, and the check-in state in its newest log row.</summary>
    private StoredCertificate _state = null!;

    /// <summary>
    /// Whether the activation has just read the state, and has not yet served the call that caused it.
    /// </summary>
    private bool _isJustLoaded;

    private readonly PassageCache _passages = decider.CreatePassageCache();

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    string? IMovesWithCampaign.Campaign => _state.Content?.Campaign;

    bool IMayBeEmpty.IsEmpty => _state.Content is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        await ReloadAsync();
        _isJustLoaded = _state.Content is not null;
        activations.Track(GrainContext);
    }

    public async Task<ScanResponse?> ScanAsync(Scan scan)
    {
        _isJustLoaded = false;
        var rules = await entryRules.GetAsync(scan.Campaign);
        if (rules.IsClosed)
        {
            return null;
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var row = await BuildRowAsync(scan, rules);
            var isLogged = !scan.IsOverAllowance || RefusalAllowance.IsExempt(row, _state.State);
            if (isLogged && await AppendAsync(row) is { } position)
            {
                _passages.Apply(row);
                LogDecided(new MaskedUuid(row.Certificate), scan.EventId, row.Scan.Answer, row.Decision.Effect);
                decider.StartFollowUps(row, _state.Content);
                if (row is { Scan.Type: TallyEventType.Undo, Counts: { } undone })
                {
                    // The undo can have reopened an earlier stay, which was passed over when its session changed.
                    await UpdateStayAsync(rules, undone.Zone);
                }

                return CreateResponse(row, position);
            }

            if (await tallyLog.FindAsync(scan.EventId) is { } stored)
            {
                // The event ID is already in the log. Return the stored decision only if it is for this certificate.
                // Otherwise a reused ID could admit a second ticket.
                if (stored.Certificate != Id)
                {
                    return new ScanResponse(new ScanDecision(ScanEffect.Rejected), Position: null);
                }

                // The first attempt may have ended with a crash before it started the follow-ups.
                decider.StartFollowUps(stored, _state.Content);
                return CreateResponse(stored, position: null);
            }

            if (!isLogged)
            {
                // A refusal holds without its row. An undo or a resolution does not, so it must not report success.
                return scan.Type is TallyEventType.Undo or TallyEventType.Resolve
                    ? new ScanResponse(new ScanDecision(ScanEffect.Rejected), Position: null)
                    : CreateResponse(row, position: null);
            }

            await ReloadAsync();
        }

        throw CreateWriteConflictException();
    }

    public async Task UpdateStaysAsync(string campaign)
    {
        await ReloadAsync();
        if (FindIn(campaign) is null || await entryRules.GetAsync(campaign) is not { IsClosed: false } rules)
        {
            return;
        }

        foreach (var visit in _state.State.Zones)
        {
            await UpdateStayAsync(rules, visit.Zone);
        }
    }

    public async Task<bool> ClearStayAsync(string campaign, string zone)
    {
        await ReloadAsync();
        return FindIn(campaign) is not null
            && !await IsClosedAsync(campaign)
            && await AmendAsync(() => stays.BuildClearanceAsync(_state, zone, GetNow()));
    }

    /// <remarks>This call interleaves with writes, so it must not change the state.</remarks>
    public async Task<CertificateInfo?> GetAsync()
    {
        _isJustLoaded = false;

        // Certificates are inserted in bulk, and those of a closed campaign are erased in bulk, without their grains.
        if (_state.Content is not { } certificate || await IsClosedAsync(certificate.Campaign))
        {
            return (await store.FindAsync(Id)).Content;
        }

        return _state.Content;
    }

    public async Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys) =>
        await GetAsync() is { } certificate && certificate.Campaign == campaign
            ? [.. certificate.Metadata.Where(pair => keys.Contains(pair.Key))]
            : null;

    public async Task<SaveCertificateOutcome> SaveAsync(string campaign, TicketEdit details, int openingEntries = 0)
    {
        await ReloadAsync();
        var current = _state.Content ?? CertificateEdits.CreateBlank(Id, campaign, openingEntries);
        return current.Campaign == campaign
            ? await EditAsync(current, CertificateEdits.AsOverwrite(details))
            : CertificateEdits.Reject(SaveCertificateStatus.OtherCampaign);
    }

    public async Task<SaveCertificateOutcome> ChangeAsync(string campaign, TicketEdit edit)
    {
        // An import changes thousands of certificates, and has just read each one. It need not be read a third time.
        if (edit.Expected is not { } expected || _state.Content?.HasContent(expected) is not true)
        {
            await ReloadUnlessJustLoadedAsync();
        }

        _isJustLoaded = false;
        return FindIn(campaign) is { } current
            ? await EditAsync(current, CertificateEdits.AsChange(edit, current))
            : CertificateEdits.Reject(SaveCertificateStatus.OtherCampaign);
    }

    public async Task<SaveCertificateOutcome> ChangeDateAsync(string campaign, Guid formerSession, Guid newSession)
    {
        await ReloadAsync();
        if (FindIn(campaign) is not { } current)
        {
            return CertificateEdits.Reject(SaveCertificateStatus.OtherCampaign);
        }

        var mayLeave = current.SessionId == formerSession && CertificateEdits.MayChangeDate(current, _state.State);
        return mayLeave || current.SessionId == newSession
            ? await EditAsync(current, CertificateEdits.AsChange(new(SessionId: newSession), current))
            : CertificateEdits.Reject(SaveCertificateStatus.Changed);
    }

    public async Task RepublishAsync(string campaign)
    {
        await ReloadAsync();
        if (FindIn(campaign) is { Revoked: false, Erased: false } current && !await IsClosedAsync(campaign))
        {
            await StoreAsync(current with { Revision = current.Revision + 1 });
            writer.NotifyReaders(campaign);
        }
    }

    public async Task<PassStatus> ChangePassAsync(string campaign, PassCommand command)
    {
        await ReloadAsync();
        if (FindIn(campaign) is not { Revoked: false, Erased: false } current)
        {
            return PassStatus.Withdrawn;
        }

        var used = _state.State.GetVisit(Zone.MainId).Entries;
        var (status, next) = PassRules.Apply(current, command, await GetRulesAsync(campaign), GetNow(), used);
        if (status != PassStatus.Saved)
        {
            return status;
        }

        var saved = await EditAsync(current, new(Validity: new(next.ValidityStart, next.ValidityEnd), Pass: next.Pass));
        return saved.Status == SaveCertificateStatus.Saved ? PassStatus.Saved : PassStatus.Withdrawn;
    }

    public async Task<IssueWalkInStatus> IssueWalkInAsync(IssueWalkIn command)
    {
        await ReloadAsync();
        var (claim, status) = await walkIns.ClaimAsync(Id, _state.Content, command);
        if (claim is null)
        {
            return status;
        }

        var certificate = _state.Content ?? await CreateWalkInAsync(command);
        return await walkIns.CompleteAsync(claim, certificate, command);
    }

    public async Task<SaveCertificateOutcome> CreateReplacementAsync(CertificateInfo replacement)
    {
        await ReloadAsync();
        if (_state.Content is { } existing)
        {
            return new(SaveCertificateStatus.Saved, existing);
        }

        if (await IsClosedAsync(replacement.Campaign))
        {
            return CertificateEdits.Reject(SaveCertificateStatus.CampaignClosed);
        }

        var session = await sessions.FindAsync(replacement.Campaign, replacement.SessionId, CancellationToken.None);
        var next = SessionTickets.ApplyTo(replacement, session);
        return await SignAndStoreAsync(next with { Version = CertificateEdits.GetNextVersion(next, GetNow()) });
    }

    public async Task<SaveCertificateStatus> RestoreAsync(CertificateInfo former)
    {
        await ReloadUnlessJustLoadedAsync();
        if (_state.Content is not { Revoked: false, Erased: false } current || await IsClosedAsync(current.Campaign))
        {
            return SaveCertificateStatus.Revoked;
        }

        if (!current.IsAsImported)
        {
            return CertificateEdits.HaveSameValues(current, former)
                ? SaveCertificateStatus.Saved
                : SaveCertificateStatus.Changed;
        }

        var session = await sessions.FindAsync(former.Campaign, former.SessionId, CancellationToken.None);
        if (session is { IsCalledOff: true })
        {
            return SaveCertificateStatus.Changed;
        }

        var restored = CertificateEdits.Restore(current, SessionTickets.ApplyTo(former, session), GetNow());
        return (await SignAndStoreAsync(restored)).Status;
    }

    public async Task<RevokeStatus> RevokeAsync(string campaign, RevokeUnless unless = RevokeUnless.None)
    {
        await ReloadUnlessJustLoadedAsync();
        if (FindIn(campaign) is not { } current)
        {
            return RevokeStatus.Unknown;
        }

        if (CertificateEdits.FindObstacleToRevocation(current, _state.State, unless) is { } obstacle)
        {
            return obstacle;
        }

        if (current.Revoked)
        {
            // An earlier attempt may have failed before it notified the readers.
            writer.NotifyReaders(campaign);
        }
        else
        {
            await StoreAsync(CertificateEdits.Revoke(current));

            // The audit log has one event for a whole bulk action.
            var level = ActorContext.Current.Via is ParentOperation.BulkAction ? LogLevel.Debug : LogLevel.Information;
            LogRevoked(level, new MaskedUuid(Id));
        }

        await StopDuplicateActivationsAsync(campaign, isRevocation: true);
        return current.Revoked ? RevokeStatus.AlreadyRevoked : RevokeStatus.Revoked;
    }

    public async Task EraseAsync(string campaign, bool revoke)
    {
        await ReloadAsync();
        if (FindIn(campaign) is { Erased: false } current)
        {
            await StoreAsync(CertificateEdits.Erase(current, revoke, GetNow()));
        }

        if (revoke)
        {
            await RevokeAsync(campaign);
        }
    }

    public async Task EraseBuyerAsync(string campaign)
    {
        await ReloadAsync();
        if (FindIn(campaign) is { Booking: { } booking } current)
        {
            await StoreAsync(current with { Booking = new(booking.Id, booking.Reference), IsAsImported = false });
        }
    }

    public async Task<bool> DeleteAsync(string campaign, bool onlyIfUntouched)
    {
        await ReloadUnlessJustLoadedAsync();
        if (FindIn(campaign) is not { } current)
        {
            return false;
        }

        if (!current.Deleted)
        {
            var isUntouched = current.IsAsImported && _state.State.Zones.IsEmpty;
            if (current is { Erased: true, Revoked: true } || (onlyIfUntouched && !isUntouched))
            {
                return false;
            }

            await StoreAsync(CertificateEdits.Delete(current, GetNow()));
        }

        await StopDuplicateActivationsAsync(campaign, isRevocation: true);
        DeactivateOnIdle();
        return true;
    }

    private async Task ReloadAsync()
    {
        _isJustLoaded = false;
        _state = await store.FindAsync(Id);
    }

    /// <summary>A bulk change activates nearly every grain that it calls, and would read each row twice.</summary>
    private async Task ReloadUnlessJustLoadedAsync()
    {
        if (!_isJustLoaded)
        {
            await ReloadAsync();
        }

        _isJustLoaded = false;
    }

    /// <summary>Returns the certificate, or null if it does not exist in this campaign.</summary>
    private CertificateInfo? FindIn(string campaign) => _state.Content?.Campaign == campaign ? _state.Content : null;

    private async Task<CertificateInfo> CreateWalkInAsync(IssueWalkIn command)
    {
        var blank = CertificateEdits.CreateBlank(Id, command.Campaign);
        var saved = await EditAsync(
            blank,
            WalkInIssuer.Describe(command, command.SessionId, command.NeedsSession, GetNow())
        );
        if (saved.Status is SaveCertificateStatus.UnknownSession or SaveCertificateStatus.SessionCalledOff)
        {
            // The visitor has already come in. The certificate replaces the phone's provisional ticket, even if the
            // whole event is called off, but it must not be valid for all later sessions.
            var forTheVisit = WalkInIssuer.Describe(command, sessionId: null, needsSession: true, GetNow());
            saved = await EditAsync(blank, forTheVisit, ignoresCallOff: true);
        }

        return saved.Certificate
            ?? throw new InvalidOperationException($"The walk-in's certificate was rejected: {saved.Status}.");
    }

    /// <inheritdoc cref="CertificateEdits.Decide" path="/param"/>
    private async Task<SaveCertificateOutcome> EditAsync(
        CertificateInfo current,
        TicketEdit edit,
        bool ignoresCallOff = false
    )
    {
        // Look the campaign up first, so that a made-up slug does not get rules in the cache.
        if (!await writer.CampaignExistsAsync(current.Campaign))
        {
            return CertificateEdits.Reject(SaveCertificateStatus.UnknownCampaign);
        }

        var rules = await entryRules.GetAsync(current.Campaign);
        if (rules.IsClosed)
        {
            return CertificateEdits.Reject(SaveCertificateStatus.CampaignClosed);
        }

        var sessionId = edit.MergeSession(current.SessionId);
        var session = await sessions.FindAsync(current.Campaign, sessionId, CancellationToken.None);
        var decided = CertificateEdits.Decide(current, edit, session, rules.GetCurrent(), GetNow(), ignoresCallOff);
        return decided.Certificate is { } next ? await SignAndStoreAsync(next) : decided;
    }

    /// <summary>Signs a new version and stores it, unless another certificate has one of its barcodes.</summary>
    private async Task<SaveCertificateOutcome> SignAndStoreAsync(CertificateInfo next)
    {
        // The primary key of the index decides. Check first anyway, because a violation fails a whole batch of writes,
        // which is then retried in parts.
        var hasNewBarcodes = !Barcodes.AreSame(next.Barcodes, _state.Content?.Barcodes);
        if (hasNewBarcodes && await writer.IsAnyBarcodeTakenAsync(next))
        {
            return CertificateEdits.Reject(SaveCertificateStatus.BarcodeTaken);
        }

        if (next.Version != _state.Content?.Version)
        {
            if (await writer.SignAsync(next.Campaign, [next]) is not [var signed])
            {
                return CertificateEdits.Reject(SaveCertificateStatus.UnknownCampaign);
            }

            next = signed;
        }

        try
        {
            await StoreAsync(next);
            return new(SaveCertificateStatus.Saved, _state.Content);
        }
        catch (RowRefusedException) when (hasNewBarcodes)
        {
            if (await writer.IsAnyBarcodeTakenAsync(next))
            {
                return CertificateEdits.Reject(SaveCertificateStatus.BarcodeTaken);
            }

            throw;
        }
    }

    /// <summary>Stores the next revision, if it differs, and then informs the doors that it concerns.</summary>
    private async Task StoreAsync(CertificateInfo next)
    {
        var previous = _state.Content;
        if (next == previous)
        {
            return;
        }

        var concernsReaders = previous is null
            ? next.Barcodes is { } barcodes && await writer.IsAnyFirstOfKindAsync(next.Campaign, barcodes)
            : CertificateEdits.ConcernsReaders(previous, next);
        next = previous is null
            ? next with
            {
                Revision = 1,
            }
            : CertificateEdits.CreateRevision(previous, next, GetNow());
        await this.WriteOrDeactivateAsync(() => writer.StoreAsync(previous, next));
        _state = _state with { Content = next };

        if (concernsReaders)
        {
            writer.NotifyReaders(next.Campaign);
        }

        if (next.Blocked && previous is { Blocked: false })
        {
            await StopDuplicateActivationsAsync(next.Campaign, isRevocation: false);
        }
    }

    /// <remarks>
    /// The certificate in memory is stale if a duplicate activation of this grain created or edited it. It is
    /// therefore reloaded before a scan is refused because of its content.
    /// </remarks>
    private async ValueTask<TallyRow> BuildRowAsync(Scan scan, EntryRulesHistory rules)
    {
        var row = await decider.DecideAsync(Id, _state, _passages, scan, rules);
        if (_state.Content is not null && !ScanDecider.DependsOnContent(row.Scan))
        {
            return row;
        }

        await ReloadAsync();
        return await decider.DecideAsync(Id, _state, _passages, scan, rules);
    }

    private Task<bool> UpdateStayAsync(EntryRulesHistory rules, string zone) =>
        AmendAsync(() => stays.BuildUpdateAsync(_state, rules.GetCurrent(), zone, GetNow()));

    /// <returns>False if there was nothing to amend.</returns>
    private async Task<bool> AmendAsync(Func<Task<TallyRow?>> buildRow)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await buildRow() is not { } row)
            {
                return false;
            }

            if (await AppendAsync(row) is not null)
            {
                return true;
            }

            await ReloadAsync();
        }

        throw CreateWriteConflictException();
    }

    private async Task<long?> AppendAsync(TallyRow row)
    {
        // A copy keeps the reader of its original, but that reader has not moved it.
        var isFromReader = row.Scan.ReaderId != Guid.Empty && !AttendeeHistory.IsCopy(row.Scan);
        var position = await tallyLog.AppendAsync(isFromReader ? row : row with { Actor = ActorContext.Current });
        if (position is not null)
        {
            _state = _state with { LastSequenceNumber = row.SequenceNumber!.Value, State = row.State! };
        }

        return position;
    }

    private ScanResponse CreateResponse(TallyRow row, long? position)
    {
        var certificate = _state.Content?.Campaign == row.Scan.Campaign ? _state.Content.ToChangeWithoutData() : null;
        return new ScanResponse(
            row.Decision,
            position,
            row.IsReturn,
            row.Scan,
            certificate,
            row.Conflicts?.Opened.ToArray()
        );
    }

    /// <summary>
    /// Appends a row after the certificate was revoked or blocked. If a duplicate activation of this grain then tries to
    /// admit the certificate, its write conflicts with that row, and it reloads the certificate.
    /// </summary>
    private async Task StopDuplicateActivationsAsync(string campaign, bool isRevocation)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (_state.State.Revoked)
            {
                return;
            }

            // IDs in the order of time keep the rows of a bulk change on few pages of their index.
            var row = new TallyRow(
                Id,
                _state.LastSequenceNumber + 1,
                Scan.CreateForStaff(Guid.CreateVersion7(), campaign, TallyEventType.Revoked, GetNow()),
                ScanDecisions.None,
                _state.State with
                {
                    Revoked = isRevocation,
                }
            );
            if (await AppendAsync(row) is not null)
            {
                return;
            }

            await ReloadAsync();
        }

        throw CreateWriteConflictException();
    }

    private static InconsistentStateException CreateWriteConflictException() =>
        new($"Write conflict after {MaxAttempts} attempts.");

    private DateTimeOffset GetNow() => TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());

    private async ValueTask<EntryRules> GetRulesAsync(string campaign) =>
        (await entryRules.GetAsync(campaign)).GetCurrent();

    private async ValueTask<bool> IsClosedAsync(string campaign) => (await entryRules.GetAsync(campaign)).IsClosed;

    [LoggerMessage(Message = "Certificate {Certificate} was revoked.")]
    private partial void LogRevoked(LogLevel level, MaskedUuid certificate);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "Certificate {Certificate}: event {EventId} has the answer {Answer} and the effect {Effect}."
    )]
    private partial void LogDecided(MaskedUuid certificate, Guid eventId, ScanAnswer? answer, ScanEffect effect);
}
