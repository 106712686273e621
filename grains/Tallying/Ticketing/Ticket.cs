namespace Actors.Tallying.Ticketing;

/// <summary>The chain of certificates that replacements and transfers create, as found from one of them.</summary>
/// <param name="Current">The latest certificate, which may be revoked.</param>
/// <param name="WasTransferred">Whether the certificate that was asked for is a former holder's.</param>
public sealed record Ticket(CertificateInfo Current, bool WasTransferred);
