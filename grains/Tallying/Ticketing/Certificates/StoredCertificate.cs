namespace Actors.Tallying.Ticketing;

/// <summary>A certificate's stored content and check-in state.</summary>
/// <param name="Content">The content, or null if the certificate does not exist.</param>
/// <param name="LastSequenceNumber">The sequence number of the certificate's newest log row, or 0 if it has none.</param>
/// <param name="State">The check-in state in that row.</param>
public sealed record StoredCertificate(CertificateInfo? Content, int LastSequenceNumber, AdmissionState State);
