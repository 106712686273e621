namespace Actors.Tallying;

/// <summary>The stored form of a barcode that another ticket shop issued. The barcode itself is never stored.</summary>
/// <param name="Value">A keyed hash of the barcode, as 22 base64url characters.</param>
/// <param name="IsGuessable">Whether the barcode is so short that a reader could recover it from its hash.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.barcode-hash")]
public sealed record BarcodeHash(string Value, bool IsGuessable);
