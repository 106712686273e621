namespace Actors.Api.Tallying.Sources;

/// <summary>A certificate in a batch.</summary>
public sealed record BatchCertificate : CertificateRequest
{
    /// <summary>The certificate to create or update, or null to create one with a new ID.</summary>
    public Guid? Id { get; init; }
}
