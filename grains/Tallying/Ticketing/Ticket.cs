namespace Actors.Tallying.Ticketing;

/// <summary>A ticket, as found from its ID or from one of its later certificates.</summary>
/// <param name="Current">The latest certificate, which may be revoked.</param>
/// <param name="WasTransferred">Whether the certificate that was asked for is a former holder's.</param>
public sealed record Ticket(CertificateInfo Current, bool WasTransferred);
