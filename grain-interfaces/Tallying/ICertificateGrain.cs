namespace Actors.Tallying;

/// <summary>
/// A certificate (ticket), keyed by its UUID. The grain owns the certificate's data, validity and check-in state,
/// and answers the readers that ask whether the certificate may enter.
/// </summary>
[Alias("actors.tallying.certificate")]
public interface ICertificateGrain : IGrainWithStringKey
{
    /// <summary>Creates or updates the certificate and signs its new version.</summary>
    [Alias("save"), Idempotent]
    Task<SaveCertificateOutcome> SaveAsync(SaveCertificate command);

    /// <summary>Returns the certificate, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<CertificateInfo?> GetAsync();

    /// <summary>Revokes the certificate permanently.</summary>
    /// <returns>The revoked certificate, or null if it does not exist in this campaign.</returns>
    [Alias("revoke"), Idempotent]
    Task<CertificateInfo?> RevokeAsync(string campaign);

    /// <summary>Returns the requested fields of the certificate's metadata. Unknown keys are ignored.</summary>
    /// <returns>The fields, or null if the certificate does not exist in this campaign.</returns>
    [Alias("metadata"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<TextPair>?> ReadMetadataAsync(string campaign, ImmutableArray<string> keys);

    /// <summary>
    /// Decides the outcome of a scan and stores it durably before returning. A retry with the same event ID returns
    /// the original decision.
    /// </summary>
    [Alias("scan"), Idempotent]
    Task<ScanResponse> ScanAsync(Scan scan);
}
