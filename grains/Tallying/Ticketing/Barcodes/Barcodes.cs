namespace Actors.Tallying.Ticketing;

/// <summary>The rules for the barcodes of other ticket shops. Such a barcode is an alias of a certificate.</summary>
public static class Barcodes
{
    public const int MaxPerCertificate = 5;
    public const int MinLength = 4;
    public const int MaxLength = 2_000;

    private const int Ean13Length = 13;
    private const int MinUnguessableBits = 80;
    private const string PairingCodePrefix = "AL1:";

    /// <summary>
    /// Returns the form of a barcode that is hashed. Case and punctuation are kept. A scanner may report a UPC-A code
    /// as EAN-13 with a leading zero, so that zero is removed.
    /// </summary>
    public static string Normalize(string barcode)
    {
        var trimmed = barcode.Trim();
        var isUpcA = trimmed is { Length: Ean13Length } and ['0', ..] && trimmed.All(char.IsAsciiDigit);
        return isUpcA ? trimmed[1..] : trimmed;
    }

    public static bool IsValid(string barcode) => Normalize(barcode).Length is >= MinLength and <= MaxLength;

    /// <summary>
    /// Returns whether a scanner would take the barcode for a certificate or a pairing code. Case is ignored, because a
    /// hand scanner may change it.
    /// </summary>
    public static bool HasReservedPrefix(string barcode)
    {
        var canonical = Normalize(barcode);
        return canonical.StartsWith(CertificateText.Prefix, StringComparison.OrdinalIgnoreCase)
            || canonical.StartsWith(PairingCodePrefix, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Returns whether a barcode could be recovered from its hash by trying every text of its length and alphabet. This
    /// is an upper estimate of its strength: a long barcode with a fixed prefix and a counter is not detected.
    /// </summary>
    public static bool IsGuessable(string barcode)
    {
        var canonical = Normalize(barcode);
        var alphabetSize = canonical.Select(GetCharacterClass).Distinct().Sum(GetSize);
        return alphabetSize == 0 || canonical.Length * Math.Log2(alphabetSize) < MinUnguessableBits;
    }

    /// <summary>Returns whether two lists have the same barcodes in any order. Null is an empty list.</summary>
    public static bool AreSame(BarcodeHash[]? first, BarcodeHash[]? second) =>
        (first ?? []).ToHashSet().SetEquals(second ?? []);

    private static CharacterClass GetCharacterClass(char character) =>
        character switch
        {
            >= '0' and <= '9' => CharacterClass.Digit,
            >= 'a' and <= 'z' => CharacterClass.LowerCase,
            >= 'A' and <= 'Z' => CharacterClass.UpperCase,
            _ => CharacterClass.Other,
        };

    /// <remarks>
    /// Punctuation is usually a separator at a fixed position, so it counts as little as the two symbols of Base64.
    /// </remarks>
    private static int GetSize(CharacterClass characterClass) =>
        characterClass switch
        {
            CharacterClass.Digit => 10,
            CharacterClass.LowerCase or CharacterClass.UpperCase => 26,
            _ => 2,
        };

    private enum CharacterClass
    {
        Digit,
        LowerCase,
        UpperCase,
        Other,
    }
}
