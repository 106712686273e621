namespace Actors.Printing;

/// <summary>A QR token that a terminal displays or displayed, or a claim that was exchanged for one.</summary>
/// <param name="GoodUntil">When the token expires.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-qr-token")]
internal sealed record StoredQrToken(
    string Text,
    DateTimeOffset ShownUntil,
    DateTimeOffset GoodUntil,
    bool IsClaim = false
)
{
    /// <summary>Returns an expired copy, which the next cleanup releases.</summary>
    public StoredQrToken Invalidate() =>
        this with
        {
            ShownUntil = DateTimeOffset.MinValue,
            GoodUntil = DateTimeOffset.MinValue,
        };
}
