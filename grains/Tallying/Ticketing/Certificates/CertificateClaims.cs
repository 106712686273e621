namespace Actors.Tallying.Ticketing;

/// <summary>The signed claims in a certificate's QR code. Times are in seconds since the Unix epoch.</summary>
/// <param name="Id">The certificate's UUID (<c>cti</c>).</param>
/// <param name="IssuedAt">The time of signing, which is also the certificate's version (<c>iat</c>).</param>
/// <param name="NotBefore">The inclusive start of the validity period (<c>nbf</c>), or null.</param>
/// <param name="Expires">The exclusive end of the validity period (<c>exp</c>), or null.</param>
public sealed record CertificateClaims(
    Guid Id,
    long IssuedAt,
    long? NotBefore,
    long? Expires,
    ImmutableArray<TextPair> Data
);
