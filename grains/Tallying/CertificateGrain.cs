using Orleans.Storage;

namespace Actors.Tallying;

/// <summary>
/// Numbers its own rows in the log. What it remembers is a guess that the log's unique keys confirm or refuse: refused (an event
/// sent twice, a second activation, an answer lost at the commit), it goes on from its newest row and decides again.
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
        // whole seconds, as the QR code says them, so that server and offline readers agree to the second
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
            if (
                await AppendAsync(
                    scan,
                    new ScanDecision(ScanOutcome.Revoked, First: null, Displaced: null),
                    _known.Visit with
                    {
                        Revoked = true,
                    }
                )
                is null
            )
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
                // Without its target, no reader of the log takes the undo for an effective one.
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
                // an event of another certificate says nothing of this one: whoever uses a uuid twice is let in once
                var answer =
                    known.Certificate == Id
                        ? known.Answer
                        : new ScanDecision(ScanOutcome.Unknown, First: null, Displaced: null);
                return new ScanAnswer(answer, Place: null, VisitRules.IsReturn(answer, known.Visit));
            }

            _known = await store.FindAsync(Id);
        }

        throw new InconsistentStateException("Another activation of this certificate is quicker each time.");
    }

    /// <summary>No number guards what the certificate says, so that a refusal for it is decided by what is stored.</summary>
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

    /// <summary>Of this certificate's scans and exits, a reader takes back its own and resolves any of its campaign; the staff (no reader) may do both.</summary>
    private async Task<bool> MayReferToAsync(Scan scan, Guid related) =>
        await tallyLog.FindAsync(related) is { Scan.Type: TallyEventType.Seen or TallyEventType.Exit } target
        && target.Certificate == Id
        && (
            scan.Type == TallyEventType.Resolve || scan.ReaderId == Guid.Empty
                ? target.Scan.Campaign == scan.Campaign
                : target.Scan.ReaderId == scan.ReaderId
        );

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
        return
            await GrainFactory.GetCampaignGrain(command.Campaign).SignAsync([.. ClaimsCodec.Encode(claims)]) is { } text
            ? new(
                Id,
                command.Campaign,
                command.Data,
                command.Metadata,
                command.ValidityStart,
                command.ValidityEnd,
                version,
                Revoked: false,
                text
            )
            : null;
    }

    /// <summary>A failure, whose effect is unknown, and a newer version by another activation end this one.</summary>
    private async Task StoreAsync(CertificateInfo next)
    {
        var secret = await secrets.FindAsync(next.Campaign)
            ?? throw new InvalidOperationException($"There is no campaign {next.Campaign}.");
        await this.OrDeactivateAsync(async () =>
        {
            if (!await store.SaveAsync(next, secret.CodeOf(Id)))
            {
                throw new InconsistentStateException("Another activation of this certificate wrote.");
            }
        });
        _known = _known with { State = next };
    }

    private static DateTimeOffset? ToSeconds(DateTimeOffset? time) =>
        time is { } value ? DateTimeOffset.FromUnixTimeSeconds(Math.Max(0, value.ToUnixTimeSeconds())) : null;

    [LoggerMessage(Level = LogLevel.Information, Message = "Certificate {Certificate} is revoked.")]
    private partial void LogRevoked(Masked certificate);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Certificate {Certificate}: event {EventId} is {Outcome}.")]
    private partial void LogDecided(Masked certificate, Guid eventId, ScanOutcome outcome);
}
