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
internal sealed partial class CertificateGrain(
    CertificateStore store,
    BarcodeStore barcodeStore,
    ScanServices services,
    CertificateSecrets secrets,
    WalkInStore walkIns,
    WalkInMailer walkInMailer,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<CertificateGrain> logger
) : Grain, ICertificateGrain, IMayBeEmpty
{
    private const int MaxPastTerms = 32;

    private StoredCertificate _cached = null!;

    private Guid Id => Guid.ParseExact(this.GetId(), "N");

    bool IMayBeEmpty.IsEmpty => _cached.Content is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cached = await store.FindAsync(Id);
        activations.Track(GrainContext);
    }

    public Task<CertificateInfo?> GetAsync() => Task.FromResult(_cached.Content);

    public Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys) =>
        Task.FromResult<ImmutableArray<TextPair>?>(
            _cached.Content is { } certificate && certificate.Campaign == campaign
                ? [.. certificate.Metadata.Where(pair => keys.Contains(pair.Key))]
                : null
        );

    public async Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command)
    {
        // Look the campaign up first, so that a made-up slug does not get rules in the cache.
        if (await secrets.FindAsync(command.Campaign) is not null && await IsClosedAsync(command.Campaign))
        {
            return new(SaveCertificateStatus.CampaignClosed, Certificate: null);
        }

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
            return Reject(problem);
        }

        if (command.IsImport && _cached.Content is null)
        {
            // The first scan is usually days away. It activates the grain again, on the silo of its reader.
            DeactivateOnIdle();
        }

        var next = _cached.Content;
        if (!HasContent(new(command.Data, command.Metadata, command.ValidityStart, command.ValidityEnd)))
        {
            if (command.Expected is { } expected && !HasContent(expected))
            {
                return new(SaveCertificateStatus.Changed, Certificate: null);
            }

            next = await SignAsync(command);
        }

        if (next is null)
        {
            return new(SaveCertificateStatus.UnknownCampaign, Certificate: null);
        }

        return await SaveWithChangeAsync(next, command.Ticket);
    }

    public async Task<SaveCertificateOutcome> ChangeAsync(string campaign, TicketChange change)
    {
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return new(SaveCertificateStatus.OtherCampaign, Certificate: null);
        }

        if (certificate.Revoked || certificate.Erased)
        {
            return Reject(SaveCertificateStatus.Revoked);
        }

        return await SaveWithChangeAsync(certificate, change);
    }

    public async Task<CertificateInfo?> RevokeAsync(string campaign)
    {
        if (_cached.Content is not { } certificate || certificate.Campaign != campaign)
        {
            return null;
        }

        if (certificate.Revoked)
        {
            // An earlier attempt may have failed before it notified the readers.
            NotifyReaders(campaign);
        }
        else
        {
            await StoreIfChangedAsync(certificate with { Revoked = true });
            LogRevoked(new MaskedUuid(Id));
        }

        await StopDuplicateActivationsAsync(campaign, isRevocation: true);
        return _cached.Content;
    }

    private async Task<SaveCertificateOutcome> SaveWithChangeAsync(CertificateInfo certificate, TicketChange? change)
    {
        var next = change is null ? certificate : Apply(certificate, change);
        if (change?.Barcodes is { } barcodes && !Barcodes.AreSame(barcodes, certificate.Barcodes))
        {
            return await SaveWithBarcodesAsync(next, [.. barcodes.Distinct()]);
        }

        await StoreIfChangedAsync(next);
        return new(SaveCertificateStatus.Saved, _cached.Content);
    }

    private static CertificateInfo Apply(CertificateInfo certificate, TicketChange change) =>
        certificate with
        {
            Type = change.Type is "" ? null : change.Type ?? certificate.Type,
            Blocked = change.Blocked ?? certificate.Blocked,
            Note = change.Note is "" ? null : change.Note ?? certificate.Note,
        };

    private SaveCertificateStatus? Validate(SaveCertificate command) =>
        _cached.Content switch
        {
            _ when !CertificateLimits.AreSatisfiedBy(command.Data, command.Metadata) => SaveCertificateStatus.TooLarge,
            { } stored when stored.Campaign != command.Campaign => SaveCertificateStatus.OtherCampaign,
            { Revoked: true } or { Erased: true } => SaveCertificateStatus.Revoked,
            _ => null,
        };

    private SaveCertificateOutcome Reject(SaveCertificateStatus status) =>
        new(
            status,
            Certificate: null,
            IsErased: status == SaveCertificateStatus.Revoked && _cached.Content is { Erased: true }
        );

    private long GetNextVersion() =>
        Math.Max(time.GetUtcNow().ToUnixTimeSeconds(), (_cached.Content?.Version ?? 0) + 1);

    private bool HasContent(CertificateContent content) => _cached.Content?.HasContent(content) is true;

    private async Task<CertificateInfo?> SignAsync(SaveCertificate command)
    {
        var version = GetNextVersion();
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
            qrText,
            Type: _cached.Content?.Type,
            Blocked: _cached.Content?.Blocked ?? false,
            Note: _cached.Content?.Note,
            Barcodes: _cached.Content?.Barcodes
        );
    }

    /// <summary>Stores a new revision, and keeps the previous terms for scans that were made before the change.</summary>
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

        var pastTerms = previous.PastTerms;
        var haveTermsChanged = next.GetCurrentTerms() != previous.GetCurrentTerms();
        if (haveTermsChanged)
        {
            var replaced = new PastTicketTerms(previous.GetCurrentTerms(), GetNow());
            pastTerms = [.. (pastTerms ?? []).TakeLast(MaxPastTerms - 1), replaced];
        }

        await StoreAsync(next with { Revision = previous.Revision + 1, PastTerms = pastTerms });
        if (haveTermsChanged || next.Note != previous.Note || !Barcodes.AreSame(next.Barcodes, previous.Barcodes))
        {
            NotifyReaders(next.Campaign);
        }

        if (next.Blocked && !previous.Blocked)
        {
            await StopDuplicateActivationsAsync(next.Campaign, isRevocation: false);
        }
    }

    private void NotifyReaders(string campaign) =>
        GrainFactory.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();

    private DateTimeOffset GetNow() => TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());

    /// <summary>
    /// Stores the certificate. A failed or conflicting write deactivates the grain, because its cache may be stale.
    /// </summary>
    private async Task StoreAsync(CertificateInfo next)
    {
        var secret = await secrets.FindAsync(next.Campaign)
            ?? throw new InvalidOperationException($"Campaign {next.Campaign} does not exist.");
        var hadBarcodes = _cached.Content?.Barcodes is not null;
        await this.WriteOrDeactivateAsync(async () =>
        {
            if (!await store.SaveAsync(next, secret.GetShortCode(Id), hadBarcodes))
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

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "Certificate {Certificate}: event {EventId} has the answer {Answer} and the effect {Effect}."
    )]
    private partial void LogDecided(MaskedUuid certificate, Guid eventId, ScanAnswer? answer, ScanEffect effect);
}
