using Orleans.Storage;

namespace Actors.Tallying;

/// <summary>Owns one certificate: stores its content, decides its scans, and appends them to the scan log.</summary>
/// <remarks>
/// The grain decides from cached state and relies on optimistic concurrency. Each log row carries the certificate's
/// next sequence number. If a duplicate activation has already used that number, the write fails. The grain then
/// reloads its state and retries. A retry of a scan that is already logged returns the stored decision.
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
    CertificateWriter writer,
    WalkInIssuer walkIns,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<CertificateGrain> logger
) : Grain, ICertificateGrain, IMayBeEmpty, IMovesWithCampaign, IIncomingGrainCallFilter
{
    private const int MaxAttempts = 5;

    private StoredCertificate _cached = null!;

    private readonly PassageCache _passages = decider.CreatePassageCache();

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    string? IMovesWithCampaign.Campaign => _cached.Content?.Campaign;

    bool IMayBeEmpty.IsEmpty => _cached.Content is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cached = await store.FindAsync(Id);
        activations.Track(GrainContext);
    }

    public async Task<ScanResponse?> ScanAsync(Scan scan)
    {
        var rules = await entryRules.GetAsync(scan.Campaign);
        if (rules.IsClosed)
        {
            return null;
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var row = await BuildRowAsync(scan, rules);
            if (await AppendAsync(row) is { } position)
            {
                _passages.Apply(row);
                LogDecided(new MaskedUuid(row.Certificate), scan.EventId, row.Scan.Answer, row.Decision.Effect);
                decider.StartFollowUps(row, _cached.Content);
                return CreateResponse(row, position);
            }

            if (await tallyLog.FindAsync(scan.EventId) is { } stored)
            {
                // The event ID is already in the log. Return the stored decision only if it is for this certificate.
                // Otherwise a reused ID could admit a second ticket.
                if (stored.Certificate != Id)
                {
                    return new ScanResponse(new ScanDecision(ScanEffect.Rejected), Place: null);
                }

                // The first attempt may have ended with a crash before it started the follow-ups.
                decider.StartFollowUps(stored, _cached.Content);
                return CreateResponse(stored, position: null);
            }

            _cached = await store.FindAsync(Id);
        }

        throw CreateWriteConflictException();
    }

    /// <remarks>This call interleaves with writes, so it must not change the cache.</remarks>
    public async Task<CertificateInfo?> GetAsync() => _cached.Content ?? (await store.FindAsync(Id)).Content;

    public async Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys) =>
        await GetAsync() is { } certificate && certificate.Campaign == campaign
            ? [.. certificate.Metadata.Where(pair => keys.Contains(pair.Key))]
            : null;

    public async Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command)
    {
        // Look the campaign up first, so that a made-up slug does not get rules in the cache.
        var campaignExists = await writer.CampaignExistsAsync(command.Campaign);
        if (campaignExists && await IsClosedAsync(command.Campaign))
        {
            return new(SaveCertificateStatus.CampaignClosed, Certificate: null);
        }

        command = CertificateEdits.TruncateValidity(command);
        if (command.Expected is not null && !HasContent(command.Expected))
        {
            // Another activation may have changed the certificate, so reload it before rejecting the edit.
            _cached = await store.FindAsync(Id);
        }

        if (CertificateEdits.Validate(_cached.Content, command) is { } problem)
        {
            return Reject(problem);
        }

        var sessionId = SessionTickets.GetSessionId(command, _cached.Content);
        var session = await sessions.FindAsync(command.Campaign, sessionId, CancellationToken.None);
        if (SessionTickets.Validate(command, _cached.Content, session) is { } refusal)
        {
            return Reject(refusal);
        }

        command = SessionTickets.ApplyTo(command, session);
        if (campaignExists)
        {
            var currentRules = await GetRulesAsync(command.Campaign);
            if (SessionTickets.IsTooLate(command, _cached.Content, currentRules.Event))
            {
                return Reject(SaveCertificateStatus.SessionCalledOff);
            }

            command = PassPeriods.ApplyTo(command, _cached.Content, currentRules, GetNow());
        }

        var next = _cached.Content;
        if (!HasContent(new(command.Data, command.Metadata, command.ValidityStart, command.ValidityEnd)))
        {
            if (command.Expected is { } expected && !HasContent(expected))
            {
                return new(SaveCertificateStatus.Changed, Certificate: null);
            }

            next = await writer.SignAsync(Id, _cached.Content, command);
        }

        if (next is null)
        {
            return new(SaveCertificateStatus.UnknownCampaign, Certificate: null);
        }

        return await SaveWithChangeAsync(next, command.Ticket);
    }

    public async Task<SaveCertificateOutcome> ChangeAsync(string campaign, TicketEdit edit)
    {
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return new(SaveCertificateStatus.OtherCampaign, Certificate: null);
        }

        return await SaveAsync(TicketCommands.Change(certificate, edit));
    }

    public async Task<PassStatus> ChangePassAsync(string campaign, PassCommand command)
    {
        // Another activation may have applied this command.
        _cached = await store.FindAsync(Id);
        if (_cached.Content is not { Revoked: false, Erased: false } certificate || certificate.Campaign != campaign)
        {
            return PassStatus.Withdrawn;
        }

        var used = _cached.State.GetVisit(Zone.MainId).Entries;
        var (status, next) = PassRules.Apply(certificate, command, await GetRulesAsync(campaign), GetNow(), used);
        if (status != PassStatus.Saved)
        {
            return status;
        }

        var saved = await SaveAsync(TicketCommands.Copy(next));
        return saved.Status == SaveCertificateStatus.Saved ? PassStatus.Saved : PassStatus.Withdrawn;
    }

    public async Task<RevokeStatus> RevokeAsync(string campaign, RevokeUnless unless = RevokeUnless.None)
    {
        if (unless != RevokeUnless.None)
        {
            // Another activation may have changed or admitted the certificate.
            _cached = await store.FindAsync(Id);
        }

        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return RevokeStatus.Unknown;
        }

        if (unless.HasFlag(RevokeUnless.Purchased) && certificate.Barcodes is not null)
        {
            return RevokeStatus.Purchased;
        }

        var isInUse = !certificate.Revoked && _cached.State.Zones.Any(visit => visit.Entries > 0);
        if (unless.HasFlag(RevokeUnless.CheckedIn) && isInUse)
        {
            return RevokeStatus.CheckedIn;
        }

        if (certificate.Revoked)
        {
            // An earlier attempt may have failed before it notified the readers.
            writer.NotifyReaders(campaign);
        }
        else
        {
            await StoreIfChangedAsync(certificate with { Revoked = true });
            LogRevoked(new MaskedUuid(Id));
        }

        await StopDuplicateActivationsAsync(campaign, isRevocation: true);
        return certificate.Revoked ? RevokeStatus.AlreadyRevoked : RevokeStatus.Revoked;
    }

    public async Task EraseAsync(string campaign, bool revoke)
    {
        // Another activation may have created or changed the certificate.
        _cached = await store.FindAsync(Id);
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return;
        }

        if (!certificate.Erased)
        {
            await StoreIfChangedAsync(CertificateEdits.Erase(certificate, revoke, time.GetUtcNow()));
        }

        if (revoke)
        {
            await RevokeAsync(campaign);
        }
    }

    public async Task EraseBuyerAsync(string campaign)
    {
        _cached = await store.FindAsync(Id);
        if (_cached.Content is { Booking: { } booking } certificate && certificate.Campaign == campaign)
        {
            await StoreIfChangedAsync(certificate with { Booking = new(booking.Id, booking.Reference) });
        }
    }

    public async Task<bool> DeleteAsync(string campaign, long? unusedRevision)
    {
        // Another activation may have created, changed or admitted the certificate.
        _cached = await store.FindAsync(Id);
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return false;
        }

        if (!certificate.Deleted)
        {
            var isUnused = certificate.Revision == unusedRevision && _cached.State.Zones.IsEmpty;
            if (certificate is { Erased: true, Revoked: true } || (unusedRevision is not null && !isUnused))
            {
                return false;
            }

            await StoreIfChangedAsync(CertificateEdits.Delete(certificate, time.GetUtcNow()));
        }

        await StopDuplicateActivationsAsync(campaign, isRevocation: true);
        DeactivateOnIdle();
        return true;
    }

    public async Task<SaveCertificateStatus> RestoreAsync(CertificateInfo former)
    {
        _cached = await store.FindAsync(Id);
        if (_cached.Content is not { Revoked: false, Erased: false } current || await IsClosedAsync(current.Campaign))
        {
            return SaveCertificateStatus.Revoked;
        }

        if (current.Revision != former.Revision + 1)
        {
            return CertificateEdits.HaveSameValues(current, former)
                ? SaveCertificateStatus.Saved
                : SaveCertificateStatus.Changed;
        }

        var session = await sessions.FindAsync(former.Campaign, former.SessionId, CancellationToken.None);
        if (session is not null && SessionTickets.IsOutdated(former, session))
        {
            return SaveCertificateStatus.Changed;
        }

        var next = CertificateEdits.Restore(current, former, time.GetUtcNow());
        if (next.Version != current.Version)
        {
            next = (await writer.SignAsync(current.Campaign, [next])).Single();
        }

        return (await SaveWithChangeAsync(next, new TicketChange(Barcodes: former.Barcodes ?? []))).Status;
    }

    public async Task<IssueWalkInStatus> IssueWalkInAsync(IssueWalkIn command)
    {
        // Another activation may have created the certificate, which must not be overwritten.
        _cached = await store.FindAsync(Id);
        return await walkIns.IssueAsync(Id, _cached.Content, command, (edit, isReplacement) =>
            SaveAsync(TicketCommands.IssueWalkIn(command.Campaign, edit, isReplacement))
        );
    }

    /// <remarks>
    /// A closed campaign is erased in bulk, without calling its certificate grains. This filter keeps an activation
    /// from returning the content that it cached before, and from writing that content back. A scan does neither.
    /// </remarks>
    Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context) =>
        _cached?.Content is { } certificate
            ? ReloadAndInvokeAsync(certificate.Campaign, context)
            : InvokeEmptyAsync(context);

    /// <summary><see cref="CertificateIssuerGrain"/> may have created the certificate since it was looked up.</summary>
    private async Task InvokeEmptyAsync(IIncomingGrainCallContext context)
    {
        var looksItUp = context.MethodName is nameof(ScanAsync) or nameof(GetAsync) or nameof(ReadMetadataAsync);
        if (!looksItUp)
        {
            _cached = await store.FindAsync(Id);
        }

        await context.Invoke();
    }

    private async Task<SaveCertificateOutcome> SaveWithChangeAsync(CertificateInfo certificate, TicketChange? change)
    {
        var next = change?.ApplyTo(certificate) ?? certificate;
        if (change?.Barcodes is { } barcodes && !Barcodes.AreSame(barcodes, certificate.Barcodes))
        {
            var status = await writer.SaveWithBarcodesAsync(next, [.. barcodes.Distinct()], StoreIfChangedAsync);
            return new(status, status == SaveCertificateStatus.Saved ? _cached.Content : null);
        }

        await StoreIfChangedAsync(next);
        return new(SaveCertificateStatus.Saved, _cached.Content);
    }

    private SaveCertificateOutcome Reject(SaveCertificateStatus status) =>
        new(
            status,
            Certificate: null,
            IsErased: status == SaveCertificateStatus.Revoked && _cached.Content is { Erased: true }
        );

    private bool HasContent(CertificateContent content) => _cached.Content?.HasContent(content) is true;

    private async Task StoreIfChangedAsync(CertificateInfo next)
    {
        if (_cached.Content is not { } previous)
        {
            await StoreAsync(next with { Revision = 1 });
            return;
        }

        if (next == previous)
        {
            return;
        }

        await StoreAsync(CertificateEdits.CreateRevision(previous, next, GetNow()));
        if (CertificateEdits.ConcernsReaders(previous, next))
        {
            writer.NotifyReaders(next.Campaign);
        }

        if (next.Blocked && !previous.Blocked)
        {
            await StopDuplicateActivationsAsync(next.Campaign, isRevocation: false);
        }
    }

    private DateTimeOffset GetNow() => TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());

    private async Task StoreAsync(CertificateInfo next)
    {
        await writer.StoreAsync(this, next, hadBarcodes: _cached.Content?.Barcodes is not null);
        _cached = _cached with { Content = next };
    }

    /// <remarks>
    /// The cached certificate is stale if a duplicate activation of this grain created or edited it. The certificate is
    /// therefore reloaded before a scan is refused because of its content.
    /// </remarks>
    private async ValueTask<TallyRow> BuildRowAsync(Scan scan, EntryRulesHistory rules)
    {
        var row = await decider.DecideAsync(Id, _cached, _passages, scan, rules);
        if (_cached.Content is not null && !ScanDecider.DependsOnContent(row.Scan))
        {
            return row;
        }

        _cached = await store.FindAsync(Id);
        return await decider.DecideAsync(Id, _cached, _passages, scan, rules);
    }

    private async Task<long?> AppendAsync(TallyRow row)
    {
        var position = await tallyLog.AppendAsync(row);
        if (position is not null)
        {
            _cached = _cached with { LastSequenceNumber = row.SequenceNumber!.Value, State = row.State! };
        }

        return position;
    }

    private ScanResponse CreateResponse(TallyRow row, long? position)
    {
        var certificate = _cached.Content?.Campaign == row.Scan.Campaign ? _cached.Content.ToChangeWithoutData() : null;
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
            if (_cached.State.Revoked)
            {
                return;
            }

            var row = new TallyRow(
                Id,
                _cached.LastSequenceNumber + 1,
                Scan.CreateForStaff(Guid.NewGuid(), campaign, TallyEventType.Revoked, GetNow()),
                ScanDecisions.None,
                _cached.State with
                {
                    Revoked = isRevocation,
                }
            );
            if (await AppendAsync(row) is not null)
            {
                return;
            }

            _cached = await store.FindAsync(Id);
        }

        throw CreateWriteConflictException();
    }

    private static InconsistentStateException CreateWriteConflictException() =>
        new($"Write conflict after {MaxAttempts} attempts.");

    private async Task ReloadAndInvokeAsync(string campaign, IIncomingGrainCallContext context)
    {
        if (await IsClosedAsync(campaign) && context.MethodName != nameof(ScanAsync))
        {
            _cached = await store.FindAsync(Id);
        }

        await context.Invoke();
    }

    private async ValueTask<EntryRules> GetRulesAsync(string campaign) =>
        (await entryRules.GetAsync(campaign)).GetCurrent();

    private async ValueTask<bool> IsClosedAsync(string campaign) => (await entryRules.GetAsync(campaign)).IsClosed;

    [LoggerMessage(Level = LogLevel.Information, Message = "Certificate {Certificate} was revoked.")]
    private partial void LogRevoked(MaskedUuid certificate);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "Certificate {Certificate}: event {EventId} has the answer {Answer} and the effect {Effect}."
    )]
    private partial void LogDecided(MaskedUuid certificate, Guid eventId, ScanAnswer? answer, ScanEffect effect);
}
