namespace Actors.Tallying.Ticketing;

/// <summary>A signed certificate that is not stored yet, with the other columns of its row.</summary>
internal sealed record NewCertificate(CertificateInfo Certificate, string ShortCode, string? ImportBaseline);
