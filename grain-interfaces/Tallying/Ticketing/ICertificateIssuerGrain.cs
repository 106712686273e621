namespace Actors.Tallying;

/// <summary>Creates a campaign's certificates in bulk, without activating their grains.</summary>
[Alias("actors.tallying.certificate-issuer")]
public interface ICertificateIssuerGrain : IGrainWithStringKey
{
    /// <summary>Creates the certificates that do not exist yet. It never changes an existing one.</summary>
    /// <returns>
    /// The certificates that this call has stored. Send the others to <see cref="ICertificateGrain.SaveAsync"/>,
    /// which applies them or says why it cannot.
    /// </returns>
    [Alias("issue"), Idempotent]
    Task<ImmutableArray<CertificateInfo>> IssueAsync(ImmutableArray<NewTicket> tickets);
}
