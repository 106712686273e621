using Orleans.Storage;

namespace Actors.Tallying;

/// <summary>Decides the outcome of each scan of one certificate, and appends the scan to the scan log.</summary>
/// <remarks>
/// The grain decides from cached state and relies on optimistic concurrency. Each log row carries the certificate's
/// next sequence number. If a duplicate activation has already used that number, the write fails. The grain then
/// reloads its state and retries. A retry of a scan that is already logged returns the stored decision.
/// </remarks>
internal sealed partial class CertificateGrain(
    CertificateStore store,
    ITallyLog tallyLog,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<CertificateGrain> logger
) : Grain, ICertificateGrain, IMayBeEmpty
{
    private const int MaxAttempts = 5;

    private StoredCertificate _cached = null!;

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => _cached.Content is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        _cached = await store.FindAsync(Id);

    public Task<CertificateInfo?> GetAsync() => Task.FromResult(_cached.Content);

    public Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys) =>
        Task.FromResult<ImmutableArray<TextPair>?>(
            _cached.Content is { } certificate && certificate.Campaign == campaign
                ? [.. certificate.Metadata.Where(pair => keys.Contains(pair.Key))]
                : null
        );

    public async Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command)
    {
        // The QR code stores whole seconds. Truncate, so that this grain and offline readers agree on validity.
        command = command with
        {
            ValidityStart = TruncateToSeconds(command.ValidityStart),
            ValidityEnd = TruncateToSeconds(command.ValidityEnd),
        };
        if (command.Expected is not null && !HasContent(command.Expected))
        {
            // Another activation may have changed the certificate, so reload it before rejecting the edit.
            _cached = await store.FindAsync(Id);
        }

        if (Validate(command) is { } problem)
        {
            return new(problem, Certificate: null);
        }

        if (!HasContent(new(command.Data, command.Metadata, command.ValidityStart, command.ValidityEnd)))
        {
            if (command.Expected is { } expected && !HasContent(expected))
            {
                return new(SaveCertificateStatus.Changed, Certificate: null);
            }

            if (await SignAsync(command) is not { } next)
            {
                return new(SaveCertificateStatus.UnknownCampaign, Certificate: null);
            }

            await StoreAsync(next);
        }

        return new(SaveCertificateStatus.Saved, _cached.Content);
    }

    public async Task<CertificateInfo?> RevokeAsync(string campaign)
    {
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return null;
        }

        if (!certificate.Revoked)
        {
            await StoreAsync(certificate with { Revoked = true });
            LogRevoked(new MaskedUuid(Id));
        }

        while (!_cached.Visit.Revoked)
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
            var position = await AppendAsync(scan, decision, _cached.Visit with { Revoked = true });
            if (position is null)
            {
                _cached = await store.FindAsync(Id);
            }
        }

        GrainFactory.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();
        return _cached.Content;
    }

    public async Task<ScanResponse> ScanAsync(Scan scan)
    {
        if (
            scan is { Type: not TallyEventType.Seen, RelatedEventId: { } related }
            && !await MayUndoOrResolveAsync(scan, related)
        )
        {
            scan = scan with { RelatedEventId = null };
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (VisitRules.ExceedsUndoLimit(_cached.Visit, scan))
            {
                // This reader has reached its undo limit for the certificate. Log the undo without the ID of its target
                // scan. Otherwise, code that reads the log would treat that scan as undone.
                scan = scan with { RelatedEventId = null };
            }

            var decision = await DecideAsync(scan);
            if (await AppendAsync(scan, decision.Result, decision.Next ?? _cached.Visit) is { } position)
            {
                LogDecided(new MaskedUuid(Id), scan.EventId, decision.Result.Outcome);
                return new ScanResponse(decision.Result, position, VisitRules.IsReturn(decision.Result, _cached.Visit));
            }

            if (await tallyLog.FindAsync(scan.EventId) is { } stored)
            {
                // The event ID is already in the log. Return the stored decision only if it is for this certificate.
                // Otherwise a reused ID could admit a second ticket.
                var storedDecision =
                    stored.Certificate == Id
                        ? stored.Decision
                        : new ScanDecision(ScanOutcome.Unknown, First: null, Displaced: null);
                return new ScanResponse(storedDecision, Place: null, VisitRules.IsReturn(storedDecision, stored.Visit));
            }

            _cached = await store.FindAsync(Id);
        }

        throw new InconsistentStateException($"Write conflict after {MaxAttempts} attempts.");
    }

    /// <summary>Decides the outcome of a scan.</summary>
    /// <remarks>
    /// The cached certificate is stale if a duplicate activation of this grain created or edited it. The certificate is
    /// therefore reloaded before it is rejected as unknown, from another campaign, expired or not valid yet.
    /// </remarks>
    private async Task<VisitDecision> DecideAsync(Scan scan)
    {
        var decision = VisitRules.Decide(_cached.Content, _cached.Visit, scan);
        if (
            decision.Result.Outcome
            is ScanOutcome.Unknown
                or ScanOutcome.Foreign
                or ScanOutcome.Early
                or ScanOutcome.Expired
        )
        {
            _cached = await store.FindAsync(Id);
            decision = VisitRules.Decide(_cached.Content, _cached.Visit, scan);
        }

        return decision;
    }

    private async Task<long?> AppendAsync(Scan scan, ScanDecision decision, VisitState visit)
    {
        var number = _cached.LastSequenceNumber + 1;
        var position = await tallyLog.AppendAsync(new TallyRow(Id, number, scan, decision, visit));
        if (position is not null)
        {
            _cached = _cached with { LastSequenceNumber = number, Visit = visit };
        }

        return position;
    }

    /// <summary>
    /// Returns whether the sender of <paramref name="scan"/> may undo the earlier scan <paramref name="related"/>, or
    /// resolve its conflict.
    /// </summary>
    /// <remarks>
    /// The earlier scan must be an entry or exit of this certificate. A reader may undo only its own scans, but may
    /// resolve any conflict in its campaign. Staff (an empty reader ID) may do both for any scan in the campaign.
    /// </remarks>
    private async Task<bool> MayUndoOrResolveAsync(Scan scan, Guid related)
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

    private SaveCertificateStatus? Validate(SaveCertificate command) =>
        _cached.Content switch
        {
            _ when !CertificateLimits.AreSatisfiedBy(command.Data, command.Metadata) => SaveCertificateStatus.TooLarge,
            { } stored when stored.Campaign != command.Campaign => SaveCertificateStatus.OtherCampaign,
            { Revoked: true } => SaveCertificateStatus.Revoked,
            _ => null,
        };

    private bool HasContent(CertificateContent content) =>
        _cached.Content is { } stored
        && stored.Data.SequenceEqual(content.Data)
        && stored.Metadata.SequenceEqual(content.Metadata)
        && stored.ValidityStart == content.ValidityStart
        && stored.ValidityEnd == content.ValidityEnd;

    private async Task<CertificateInfo?> SignAsync(SaveCertificate command)
    {
        var version = Math.Max(time.GetUtcNow().ToUnixTimeSeconds(), (_cached.Content?.Version ?? 0) + 1);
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
        await this.WriteOrDeactivateAsync(async () =>
        {
            if (!await store.SaveAsync(next, secret.GetShortCode(Id)))
            {
                throw new InconsistentStateException("Write conflict: another activation changed this certificate.");
            }
        });
        _cached = _cached with { Content = next };
    }

    private static DateTimeOffset? TruncateToSeconds(DateTimeOffset? time) =>
        time is { } value ? DateTimeOffset.FromUnixTimeSeconds(Math.Max(0, value.ToUnixTimeSeconds())) : null;

    [LoggerMessage(Level = LogLevel.Information, Message = "Certificate {Certificate} was revoked.")]
    private partial void LogRevoked(MaskedUuid certificate);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Certificate {Certificate}: event {EventId} is {Outcome}.")]
    private partial void LogDecided(MaskedUuid certificate, Guid eventId, ScanOutcome outcome);
}
