using Orleans.Storage;

namespace Actors.Tallying;

/// <summary>
/// Decides scans from cached state and appends them to the log with optimistic concurrency. Each row takes the
/// certificate's next sequence number. If a unique key rejects the row (a repeated event, a second activation, or a
/// lost commit response), the grain returns the stored decision, or reloads its state and retries.
/// </summary>
internal sealed partial class CertificateGrain(
    CertificateStore store,
    ITallyLog tallyLog,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<CertificateGrain> log
) : Grain, ICertificateGrain, IMayBeEmpty
{
    private const int MaxAttempts = 5;

    private StoredCertificate _known = null!;

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => _known.State is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        _known = await store.FindAsync(Id);

    public Task<CertificateInfo?> GetAsync() => Task.FromResult(_known.State);

    public Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys) =>
        Task.FromResult<ImmutableArray<TextPair>?>(
            _known.State is { } certificate && certificate.Campaign == campaign
                ? [.. certificate.Metadata.Where(pair => keys.Contains(pair.Key))]
                : null
        );

    public async Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command)
    {
        // The QR code stores whole seconds. Truncate, so that this grain and offline readers agree on validity.
        command = command with
        {
            ValidityStart = ToSeconds(command.ValidityStart),
            ValidityEnd = ToSeconds(command.ValidityEnd),
        };
        if (ProblemOf(command) is { } problem)
        {
            return new(problem, Certificate: null);
        }

        if (!Says(command))
        {
            if (await SignAsync(command) is not { } next)
            {
                return new(SaveCertificateStatus.UnknownCampaign, Certificate: null);
            }

            await StoreAsync(next);
        }

        return new(SaveCertificateStatus.Saved, _known.State);
    }

    public async Task<CertificateInfo?> RevokeAsync(string campaign)
    {
        if (_known.State is not { } certificate || certificate.Campaign != campaign)
        {
            return null;
        }

        if (!certificate.Revoked)
        {
            await StoreAsync(certificate with { Revoked = true });
            LogRevoked(new Masked(Id));
        }

        while (!_known.Visit.Revoked)
        {
            var now = time.GetUtcNow();
            var scan = new Scan(
                Guid.NewGuid(),
                Guid.Empty,
                "",
                campaign,
                now,
                TallyEventType.Revoked,
                ReaderTime: now,
                ReceivedAt: now
            );
            var decision = new ScanDecision(ScanOutcome.Revoked, First: null, Displaced: null);
            var position = await AppendAsync(scan, decision, _known.Visit with { Revoked = true });
            if (position is null)
            {
                _known = await store.FindAsync(Id);
            }
        }

        GrainFactory.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();
        return _known.State;
    }

    public async Task<ScanAnswer> ScanAsync(Scan scan)
    {
        if (
            scan is { Type: not TallyEventType.Seen, RelatedEventId: { } related }
            && !await MayReferToAsync(scan, related)
        )
        {
            scan = scan with { RelatedEventId = null };
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (VisitRules.ExceedsUndoLimit(_known.Visit, scan))
            {
                // Remove the target, so that consumers of the log do not treat this undo as effective.
                scan = scan with { RelatedEventId = null };
            }

            var decision = await DecideAsync(scan);
            if (await AppendAsync(scan, decision.Answer, decision.Next ?? _known.Visit) is { } place)
            {
                LogDecided(new Masked(Id), scan.EventId, decision.Answer.Outcome);
                return new ScanAnswer(decision.Answer, place, VisitRules.IsReturn(decision.Answer, _known.Visit));
            }

            if (await tallyLog.FindAsync(scan.EventId) is { } known)
            {
                // If the event ID was used for another certificate, its decision must not admit this one as well.
                var answer =
                    known.Certificate == Id
                        ? known.Answer
                        : new ScanDecision(ScanOutcome.Unknown, First: null, Displaced: null);
                return new ScanAnswer(answer, Place: null, VisitRules.IsReturn(answer, known.Visit));
            }

            _known = await store.FindAsync(Id);
        }

        throw new InconsistentStateException($"Write conflict after {MaxAttempts} attempts.");
    }

    /// <summary>Decides a scan. Certificate data is not versioned by the log, so reloads it before rejecting.</summary>
    private async Task<VisitDecision> DecideAsync(Scan scan)
    {
        var decision = VisitRules.Decide(_known.State, _known.Visit, scan);
        if (
            decision.Answer.Outcome
            is ScanOutcome.Unknown
                or ScanOutcome.Foreign
                or ScanOutcome.Early
                or ScanOutcome.Expired
        )
        {
            _known = await store.FindAsync(Id);
            decision = VisitRules.Decide(_known.State, _known.Visit, scan);
        }

        return decision;
    }

    private async Task<long?> AppendAsync(Scan scan, ScanDecision answer, VisitState visit)
    {
        var number = _known.Number + 1;
        var place = await tallyLog.AppendAsync(new TallyRow(Id, number, scan, answer, visit));
        if (place is not null)
        {
            _known = _known with { Number = number, Visit = visit };
        }

        return place;
    }

    /// <summary>
    /// Checks the target of an undo or resolve, which must be an entry or exit of this certificate. A reader may undo
    /// its own scans and resolve any scan in its campaign. Staff (an empty reader ID) may undo or resolve any of them.
    /// </summary>
    private async Task<bool> MayReferToAsync(Scan scan, Guid related)
    {
        var target = await tallyLog.FindAsync(related);
        if (target is not { Scan.Type: TallyEventType.Seen or TallyEventType.Exit } || target.Certificate != Id)
        {
            return false;
        }

        if (scan.Type == TallyEventType.Resolve || scan.ReaderId == Guid.Empty)
        {
            return target.Scan.Campaign == scan.Campaign;
        }

        return target.Scan.ReaderId == scan.ReaderId;
    }

    private SaveCertificateStatus? ProblemOf(SaveCertificate command) =>
        _known.State switch
        {
            _ when !CertificateLimits.Allow(command.Data, command.Metadata) => SaveCertificateStatus.TooLarge,
            { } known when known.Campaign != command.Campaign => SaveCertificateStatus.OtherCampaign,
            { Revoked: true } => SaveCertificateStatus.Revoked,
            _ => null,
        };

    private bool Says(SaveCertificate command) =>
        _known.State is { } known
        && known.Data.SequenceEqual(command.Data)
        && known.Metadata.SequenceEqual(command.Metadata)
        && known.ValidityStart == command.ValidityStart
        && known.ValidityEnd == command.ValidityEnd;

    private async Task<CertificateInfo?> SignAsync(SaveCertificate command)
    {
        var version = Math.Max(time.GetUtcNow().ToUnixTimeSeconds(), (_known.State?.Version ?? 0) + 1);
        var claims = new CertificateClaims(
            Id,
            version,
            command.ValidityStart?.ToUnixTimeSeconds(),
            command.ValidityEnd?.ToUnixTimeSeconds(),
            command.Data
        );
        var qrText = await GrainFactory.GetCampaignGrain(command.Campaign).SignAsync([.. ClaimsCodec.Encode(claims)]);
        if (qrText is null)
        {
            return null;
        }

        return new CertificateInfo(
            Id,
            command.Campaign,
            command.Data,
            command.Metadata,
            command.ValidityStart,
            command.ValidityEnd,
            version,
            Revoked: false,
            qrText
        );
    }

    /// <summary>
    /// Stores the certificate. A failed or conflicting write deactivates the grain, because its cache may be stale.
    /// </summary>
    private async Task StoreAsync(CertificateInfo next)
    {
        var secret = await secrets.FindAsync(next.Campaign)
            ?? throw new InvalidOperationException($"Campaign {next.Campaign} does not exist.");
        await this.OrDeactivateAsync(async () =>
        {
            if (!await store.SaveAsync(next, secret.CodeOf(Id)))
            {
                throw new InconsistentStateException("Write conflict: another activation changed this certificate.");
            }
        });
        _known = _known with { State = next };
    }

    private static DateTimeOffset? ToSeconds(DateTimeOffset? time) =>
        time is { } value ? DateTimeOffset.FromUnixTimeSeconds(Math.Max(0, value.ToUnixTimeSeconds())) : null;

    [LoggerMessage(Level = LogLevel.Information, Message = "Certificate {Certificate} was revoked.")]
    private partial void LogRevoked(Masked certificate);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Certificate {Certificate}: event {EventId} is {Outcome}.")]
    private partial void LogDecided(Masked certificate, Guid eventId, ScanOutcome outcome);
}
