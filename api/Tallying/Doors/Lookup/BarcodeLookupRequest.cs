namespace Actors.Api.Tallying.Doors;

/// <summary>The request to look up a barcode. It is sent as a body, because proxies log URLs.</summary>
internal sealed class BarcodeLookupRequest
{
    /// <summary>The maximum size of the body. It fits the longest barcode even if every character is escaped.</summary>
    public const int MaxBytes = 16 << 10;

    public required string Barcode { get; init; }

    /// <summary>Whether to answer without waiting for a connected shop's latest orders.</summary>
    public bool Immediate { get; init; }
}
