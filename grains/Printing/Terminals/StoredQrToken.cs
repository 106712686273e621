namespace Actors.Printing;

/// <summary>
/// A QR token that is reserved for a terminal. It is either a displayed token or a claim (a longer-lived token issued
/// in exchange for a scanned one).
/// </summary>
/// <param name="ShownUntil">When the token leaves the terminal's screen. It stays valid a little longer.</param>
/// <param name="GoodUntil">When the token expires.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-qr-token")]
internal sealed record StoredQrToken(
    string Text,
    DateTimeOffset ShownUntil,
    DateTimeOffset GoodUntil,
    bool IsClaim = false
)
{
    /// <summary>Returns a copy that has expired, so that the next cleanup frees the QR token for reuse.</summary>
    public StoredQrToken Invalidate() =>
        this with
        {
            ShownUntil = DateTimeOffset.MinValue,
            GoodUntil = DateTimeOffset.MinValue,
        };
}
