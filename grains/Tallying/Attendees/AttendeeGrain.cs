namespace Actors.Tallying;

/// <inheritdoc cref="IAttendeeGrain"/>
/// <remarks>
/// Every step is idempotent, so a reminder repeats all of them until the intent is cleared. This is not part of
/// <see cref="CertificateGrain"/>, whose activation would then have to read grain state before each first scan.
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

        await BeginAsync(new AttendeeIntent(campaign, IsReplacement: true));
        await CompleteAsync();
        return await GetReplacementIdAsync(campaign);
    }

    public async Task UndoAsync(Guid undoId, Scan scan)
    {
        var isReplacementPending = intent.RecordExists && intent.State.IsReplacement;
        await BeginAsync(new AttendeeIntent(scan.Campaign, isReplacementPending));
        await RecordUndoAsync(Id, undoId, scan);
        await CompleteAsync();
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) => CompleteAsync();

    private async Task BeginAsync(AttendeeIntent next)
    {
        // Register the reminder first, so that a stored intent always has one.
        await this.RegisterOrUpdateReminder(ResumeReminder, s_retryInterval, s_retryInterval);
        await this.StoreAsync(intent, next);
    }

    private async Task CompleteAsync()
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
    /// Moves an active check-in from a replaced certificate to the current one. The attendee is still counted once,
    /// can check out with the new code, and cannot use it to admit a second person.
    /// </summary>
    private async Task MoveCheckInAsync(string campaign)
    {
        // Undoing a scan that displaced another makes the displaced scan the first again, so repeat.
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
    /// Records an undo event with the original scan's time and gate, so that the same counters are decremented.
    /// Readers receive the event from the log.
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
