namespace Actors.Tallying;

/// <summary>A page of a campaign's certificates, ordered by their last change.</summary>
/// <param name="Cursor">The cursor with which to request the next page.</param>
/// <param name="More">Whether another page is available.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.certificate-changes")]
public sealed record ReaderCertificatePage(long Cursor, bool More, ImmutableArray<ReaderCertificate> Certificates);
