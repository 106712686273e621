namespace Actors.Api.Tallying.Doors;

/// <summary>The request to look up a scanned QR code.</summary>
internal sealed class QrCodeLookupRequest
{
    /// <summary>The maximum size of the body. It fits the longest QR code even if every character is escaped.</summary>
    public const int MaxBytes = 32 << 10;

    /// <summary>The whole text of the QR code, which starts with <c>AC1:</c>.</summary>
    public required string Text { get; init; }
}
