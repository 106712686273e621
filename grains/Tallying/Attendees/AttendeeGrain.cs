namespace Actors.Tallying;

/// <inheritdoc cref="IAttendeeGrain"/>
/// <remarks>
/// The grain stores the pending operation (its intent) before it starts. After a failure, a reminder runs all steps
/// again, which is safe because they are idempotent. This is not part of <see cref="CertificateGrain"/>, because
/// loading the intent there would slow down that grain's activation, and with it scans.
/// </remarks>
internal sealed class AttendeeGrain(
    [PersistentState("attendee-intent")] IPersistentState<AttendeeIntent> intent,
    AttendanceStore attendance,
    CertificateStore certificates,
    CertificateSecrets secrets,
    TimeProvider time
) : Grain, IAttendeeGrain, IRemindable, IMayBeEmpty
{
    private const string ResumeReminder = "resume";
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMinutes(1);

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => !intent.RecordExists;

    public async Task<Guid?> ReplaceAsync(string campaign)
    {
        var certificate = await GrainFactory.GetCertificateGrain(Id).GetAsync();
        if (certificate?.Campaign != campaign)
        {
            return null;
        }

        await StoreIntentAsync(new AttendeeIntent(campaign, IsReplacement: true));
        await CompleteIntentAsync();
        return await GetReplacementIdAsync(campaign);
    }

    public async Task UndoAsync(Guid undoId, Scan scan)
    {
        var isReplacementPending = intent.RecordExists && intent.State.IsReplacement;
        await StoreIntentAsync(new AttendeeIntent(scan.Campaign, isReplacementPending));
        await RecordUndoAsync(Id, undoId, scan);
        await CompleteIntentAsync();
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) => CompleteIntentAsync();

    private async Task StoreIntentAsync(AttendeeIntent next)
    {
        // Register the reminder before storing the intent. Otherwise, a crash in between would leave an intent that is
        // never resumed.
        await this.RegisterOrUpdateReminder(ResumeReminder, s_retryInterval, s_retryInterval);
        await this.StoreAsync(intent, next);
    }

    private async Task CompleteIntentAsync()
    {
        if (intent.RecordExists)
        {
            var (campaign, isReplacement) = intent.State;
            if (isReplacement)
            {
                await RevokeAndReissueAsync(campaign);
            }

            await MoveCheckInAsync(campaign);
            await this.WriteOrDeactivateAsync(intent.ClearStateAsync);
        }

        if (await this.GetReminder(ResumeReminder) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    private async Task RevokeAndReissueAsync(string campaign)
    {
        var lost = await GrainFactory.GetCertificateGrain(Id).RevokeAsync(campaign)
            ?? throw new InvalidOperationException("The certificate to replace does not exist.");
        var replacementId = await GetReplacementIdAsync(campaign);
        var replacement = GrainFactory.GetCertificateGrain(replacementId);
        if (await replacement.GetAsync() is not null)
        {
            return;
        }

        await attendance.SaveReplacementAsync(Id, replacementId, CancellationToken.None);
        var saved = await replacement.SaveAsync(
            new SaveCertificate(campaign, lost.Data, lost.Metadata, lost.ValidityStart, lost.ValidityEnd)
        );
        if (saved.Status != SaveCertificateStatus.Saved)
        {
            throw new InvalidOperationException($"The replacement certificate was rejected: {saved.Status}.");
        }
    }

    private async Task<Guid> GetReplacementIdAsync(string campaign)
    {
        var secret = await secrets.FindAsync(campaign)
            ?? throw new InvalidOperationException($"Campaign {campaign} does not exist.");
        return secret.GetReplacementId(Id);
    }

    /// <summary>
    /// If the attendee is checked in with a replaced certificate, moves the check-in to their current certificate. The
    /// attendee can then check out with the new QR code, but cannot use it to admit a second person.
    /// </summary>
    private async Task MoveCheckInAsync(string campaign)
    {
        // One undo may not be enough. If the undone scan had displaced another scan, that scan becomes the check-in
        // again and must be undone too.
        for (var step = 0; step <= VisitState.MaxDisplacements; step++)
        {
            var people = await attendance.FindAsync(campaign, [Id], CancellationToken.None);
            if (people is not [{ Certificate.Revoked: false, OpenEntryOnReplacedCertificate: { } open } person])
            {
                return;
            }

            var current = person.Certificate.Id;
            var entry = open.Scan;
            if ((await certificates.FindAsync(current)).Visit is { First: null, Closed: [] })
            {
                // The event ID is deterministic, so retries and concurrent callers create a single event.
                var id = HashedUuid.Create(Encoding.UTF8.GetBytes($"moved:{entry.EventId}:{current}"));
                var moved = entry with { EventId = id, RelatedEventId = entry.EventId, ReceivedAt = time.GetUtcNow() };
                if ((await GrainFactory.GetCertificateGrain(current).ScanAsync(moved)).Decision.First is null)
                {
                    return;
                }
            }

            await RecordUndoAsync(open.Certificate, Guid.NewGuid(), entry);
        }
    }

    /// <summary>
    /// Undoes a scan. The undo gets the scan's time and gate, so that it decrements the same counters that the scan
    /// incremented. Readers are not notified here, because their silos poll the scan log.
    /// </summary>
    private Task<ScanResponse> RecordUndoAsync(Guid certificate, Guid undoId, Scan scan) =>
        GrainFactory
            .GetCertificateGrain(certificate)
            .ScanAsync(
                new Scan(
                    undoId,
                    Guid.Empty,
                    "",
                    scan.Campaign,
                    scan.Time,
                    TallyEventType.Undo,
                    scan.EventId,
                    scan.Time,
                    ReceivedAt: time.GetUtcNow(),
                    Gate: scan.Gate
                )
            );
}
