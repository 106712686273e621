namespace Actors.Tallying;

/// <inheritdoc cref="ITicketReplacementGrain"/>
/// <remarks>
/// This is not part of <see cref="CertificateGrain"/>, because loading the intent there would slow down that grain's
/// activation, and with it scans.
/// <para>
/// The grain moves only its own certificate's passages, and only to the direct replacement. If that has been replaced
/// too, its grain moves them on. A passage therefore has one owner and cannot be copied twice.
/// </para>
/// </remarks>
[CampaignPlacement]
[GrainType("attendee")]
internal sealed class TicketReplacementGrain(
    [PersistentState("attendee-intent")] IPersistentState<ReplacementIntent> state,
    CertificateStore certificates,
    TicketStore ticketStore,
    EventSessionStore sessions,
    BarcodeStore barcodes,
    BookingTransfers bookings,
    PassageStore passages,
    CertificateSecrets secrets,
    EntryRulesCache rules,
    TimeProvider time,
    ILogger<TicketReplacementGrain> logger
) : DurableWorkGrain<ReplacementIntent>(state, logger), ITicketReplacementGrain, IMayBeEmpty
{
    /// <summary>
    /// The most events that one call stores. A longer history is moved in the background.
    /// </summary>
    internal const int MaxEventsPerCall = 100;

    /// <summary>The planned events that have not been sent yet.</summary>
    private readonly Queue<PassageMoves.Step> _steps = new();

    /// <summary>
    /// The IDs of the events sent for the current intent. One that was rejected must not be planned forever.
    /// </summary>
    private readonly HashSet<Guid> _sentIds = [];

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => Intent is null;

    public async Task<Guid?> ReplaceAsync(string campaign)
    {
        await ResumeAsync();
        await ticketStore.MarkReplacementRequestedAsync(campaign, Id, CancellationToken.None);
        var certificate = await GrainFactory.GetCertificateGrain(Id).GetAsync();
        if (certificate is not { Erased: false } || certificate.Campaign != campaign)
        {
            return null;
        }

        // A replacement would revive a ticket that the call-off has revoked.
        var session = await sessions.FindAsync(campaign, certificate.SessionId, CancellationToken.None);
        if (session?.IsCalledOff ?? (await rules.GetAsync(campaign)).GetCurrent().Event.IsCalledOff)
        {
            return null;
        }

        // The permit may have been withdrawn. Only it can issue a new code.
        if (certificate.Revoked && PermitTickets.IsPermit(certificate) && !await HasReplacementAsync(campaign))
        {
            return null;
        }

        // The replacement would get the UUID of the lost transfer, and so revive the other person's code and link.
        if (await ticketStore.IsTransferLostAsync(Id, CancellationToken.None))
        {
            return null;
        }

        await BeginAsync(new ReplacementIntent(campaign, IsReplacement: true) { Actor = ActorContext.Current });
        await RunStepAsync(CancellationToken.None);
        return await GetReplacementIdAsync(campaign);
    }

    public async Task<SaveCertificateOutcome> TransferAsync(
        string campaign,
        TicketEdit newHolder,
        Guid? holderId = null
    )
    {
        await ResumeAsync();
        await ticketStore.MarkReplacementRequestedAsync(campaign, Id, CancellationToken.None);
        var certificate = await GrainFactory.GetCertificateGrain(Id).GetAsync();
        if (certificate?.Campaign != campaign)
        {
            return new(SaveCertificateStatus.OtherCampaign, Certificate: null);
        }

        var transfer = ReplacementRules.PlanTransfer(certificate, newHolder, holderId);
        if (certificate is { Revoked: false, Erased: false })
        {
            if (await ValidateTransferAsync(certificate, newHolder) is { } problem)
            {
                return new(problem, Certificate: null);
            }

            await BeginAsync(
                new ReplacementIntent(campaign, IsReplacement: true, transfer) { Actor = ActorContext.Current }
            );
            await RunStepAsync(CancellationToken.None);
        }

        var replacement = (await certificates.FindAsync(await GetReplacementIdAsync(campaign))).Content;
        var isTransferred =
            replacement is not null
            && replacement.Data.SequenceEqual(transfer.Data)
            && replacement.Metadata.SequenceEqual(transfer.Metadata);
        return isTransferred
            ? new(SaveCertificateStatus.Saved, replacement)
            : new(SaveCertificateStatus.Revoked, Certificate: null, certificate.Erased);
    }

    /// <remarks>
    /// Commands call this first. Otherwise, they could overwrite a pending transfer, or the reminder could create a valid
    /// certificate after a revocation.
    /// </remarks>
    public async Task<bool> ResumeAsync()
    {
        if (Intent is null)
        {
            return false;
        }

        await RunStepAsync(CancellationToken.None);
        return true;
    }

    public async Task<RevokeStatus> RevokeAsync(string campaign, RevokeUnless unless)
    {
        await ResumeAsync();

        // A certificate that has been replaced is revoked already, so only such a one needs the queries below.
        var status = await GrainFactory.GetCertificateGrain(Id).RevokeAsync(campaign, unless);
        if (status is not RevokeStatus.AlreadyRevoked)
        {
            return status;
        }

        if (
            unless.HasFlag(RevokeUnless.Transferred) && await ticketStore.IsTransferredAsync(Id, CancellationToken.None)
        )
        {
            return RevokeStatus.Transferred;
        }

        var current = await ticketStore.FindCurrentAsync(campaign, Id, CancellationToken.None);
        if (current is null || current.Id == Id)
        {
            return status;
        }

        return unless.HasFlag(RevokeUnless.Replaced)
            ? RevokeStatus.Replaced
            : await GrainFactory.GetTicketReplacementGrain(current.Id).RevokeAsync(campaign, unless);
    }

    public async Task UndoAsync(Guid undoId, Scan scan)
    {
        // The scan may have been copied since the caller read it. The copy must then be undone too.
        if (Intent is null && await HasReplacementAsync(scan.Campaign))
        {
            await BeginAsync(
                new ReplacementIntent(scan.Campaign, IsReplacement: false) { Actor = ActorContext.Current }
            );
        }

        // Readers are not notified here, because their silos poll the scan log.
        await GrainFactory.GetCertificateGrain(Id).ScanAsync(PassageMoves.CreateUndo(undoId, scan, GetNow()));
        if (Intent is not null)
        {
            await RunStepAsync(CancellationToken.None);
        }
    }

    public async Task MovePassagesAsync(string campaign)
    {
        if (Intent is null)
        {
            if (!await HasReplacementAsync(campaign) || !await HasStepsAsync(campaign))
            {
                return;
            }

            await BeginAsync(new ReplacementIntent(campaign, IsReplacement: false) { Actor = ActorContext.Current });
        }

        await RunStepAsync(CancellationToken.None);
    }

    protected override async Task<NextStep> StepAsync(ReplacementIntent intent, CancellationToken cancellationToken)
    {
        var (campaign, isReplacement, newHolder) = intent;
        ActorContext.Set(intent.Actor);
        if ((await rules.GetAsync(campaign)).IsClosed)
        {
            // The campaign is being erased, so the remaining steps would fail forever.
            _steps.Clear();
            return NextStep.None;
        }

        if (isReplacement && !await HasReplacementAsync(campaign))
        {
            await RevokeAndReissueAsync(campaign, newHolder);
        }

        if (!await TryFinishMovingAsync(campaign))
        {
            return NextStep.Now;
        }

        // If the replacement has been replaced too, its grain must pass on what has changed.
        await GrainFactory.GetTicketReplacementGrain(await GetReplacementIdAsync(campaign)).MovePassagesAsync(campaign);
        _sentIds.Clear();
        return NextStep.None;
    }

    /// <summary>Returns why the replacement would be rejected. After the revocation, it is too late for that.</summary>
    private async Task<SaveCertificateStatus?> ValidateTransferAsync(CertificateInfo current, TicketEdit newHolder)
    {
        if (newHolder.Expected is { } expected && !current.HasContent(expected))
        {
            return SaveCertificateStatus.Changed;
        }

        if (PermitTickets.IsPermit(current))
        {
            return SaveCertificateStatus.FollowsPermit;
        }

        var sessionId = newHolder.MergeSession(current.SessionId);
        var session = await sessions.FindAsync(current.Campaign, sessionId, CancellationToken.None);
        if (SessionTickets.Validate(current, newHolder, session) is { } refusal)
        {
            return refusal;
        }

        if (!CertificateLimits.AreSatisfiedBy(CertificateEdits.Apply(current.WithoutPerson(), newHolder)))
        {
            return SaveCertificateStatus.TooLarge;
        }

        var isTaken = await barcodes.IsAnyTakenAsync(current.Campaign, newHolder.Barcodes ?? [], except: Id);
        return isTaken ? SaveCertificateStatus.BarcodeTaken : null;
    }

    private async Task RevokeAndReissueAsync(string campaign, AcceptedTransfer? newHolder)
    {
        await ReleaseBarcodesAsync(campaign, newHolder?.Ticket.Barcodes ?? []);

        // Record the replacement first. Otherwise, sign-up could give the revoked ticket's place away.
        var replacementId = await GetReplacementIdAsync(campaign);
        await ticketStore.MarkReplacementStartedAsync(Id, CancellationToken.None);
        await GrainFactory.GetCertificateGrain(Id).RevokeAsync(campaign);
        var old = await GrainFactory.GetCertificateGrain(Id).GetAsync()
            ?? throw new InvalidOperationException("The certificate to replace does not exist.");
        var next = ReplacementRules.Replace(old, replacementId);
        if (newHolder is not null)
        {
            var booking = await bookings.ChooseBookingAsync(old, newHolder, CancellationToken.None);
            var currentRules = (await rules.GetAsync(campaign)).GetCurrent();
            next = ReplacementRules.Transfer(old, replacementId, newHolder, booking, currentRules, GetNow());
        }

        CampaignHint.Set(replacementId, campaign);
        var replacement = GrainFactory.GetCertificateGrain(replacementId);
        var saved = await replacement.CreateReplacementAsync(next);
        if (saved.Status == SaveCertificateStatus.BarcodeTaken)
        {
            // Another ticket took a barcode after the validation. The new holder must still get a ticket.
            saved = await replacement.CreateReplacementAsync(next with { Barcodes = null });
        }

        if (saved.Status != SaveCertificateStatus.Saved)
        {
            throw new InvalidOperationException($"The replacement certificate was rejected: {saved.Status}.");
        }
    }

    /// <summary>Frees barcodes for the replacement. A revoked certificate would keep them for good.</summary>
    private async Task ReleaseBarcodesAsync(string campaign, BarcodeHash[] released)
    {
        var certificate = await GrainFactory.GetCertificateGrain(Id).GetAsync();
        if (certificate is { Revoked: false, Barcodes: { } own } && own.Intersect(released).Any())
        {
            // If the change is rejected, the barcodes stay taken, which the caller handles.
            var change = new TicketEdit(Barcodes: [.. own.Except(released)]);
            _ = await GrainFactory.GetCertificateGrain(Id).ChangeAsync(campaign, change);
        }
    }

    /// <summary>Sends the next events of the move, and returns whether the move is complete.</summary>
    private async Task<bool> TryFinishMovingAsync(string campaign)
    {
        for (var sent = 0; sent < MaxEventsPerCall; sent++)
        {
            if (!await HasStepsAsync(campaign))
            {
                return true;
            }

            var (certificate, scan) = _steps.Peek();
            await GrainFactory.GetCertificateGrain(certificate).ScanAsync(scan);
            _sentIds.Add(scan.EventId);
            _steps.Dequeue();
        }

        return false;
    }

    /// <summary>
    /// Returns whether there are events to send. If none are planned, it reads both histories to plan more.
    /// </summary>
    private async Task<bool> HasStepsAsync(string campaign)
    {
        if (_steps.Count == 0)
        {
            var replacement = await GetReplacementIdAsync(campaign);
            var replacedRows = await passages.ReadHistoryAsync(Id, CancellationToken.None);
            var replacementRows = await passages.ReadHistoryAsync(replacement, CancellationToken.None);
            var plan = PassageMoves.Plan(replacedRows, replacement, replacementRows, GetNow());
            foreach (var step in plan.Where(planned => !_sentIds.Contains(planned.Scan.EventId)))
            {
                _steps.Enqueue(step);
            }
        }

        return _steps.Count > 0;
    }

    private async Task<bool> HasReplacementAsync(string campaign) =>
        (await certificates.FindAsync(await GetReplacementIdAsync(campaign))).Content is not null;

    private async Task<Guid> GetReplacementIdAsync(string campaign)
    {
        var secret = await secrets.FindAsync(campaign)
            ?? throw new InvalidOperationException($"Campaign {campaign} does not exist.");
        return secret.GetReplacementId(Id);
    }

    private DateTimeOffset GetNow() => TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
}
