namespace Actors.Tallying.Sources;

/// <summary>Recognises barcodes that a spreadsheet may have changed by treating them as numbers.</summary>
public static class SpreadsheetDamage
{
    /// <summary>The number of significant digits that a spreadsheet stores.</summary>
    private const int StoredDigits = 15;

    /// <summary>The number of digits in 1.23457E+12, which is all that remains if a sheet is saved as CSV.</summary>
    private const int ShownDigits = 6;

    private const int MinScientificLength = 12;
    private const int MaxPaddedLength = 32;

    /// <summary>Returns the barcodes that become this text if they lose their leading zeros, shortest first.</summary>
    public static IEnumerable<string> ListZeroPaddedForms(string barcode) =>
        IsNumber(barcode) && barcode.Length < MaxPaddedLength
            ? Enumerable.Range(1, MaxPaddedLength - barcode.Length).Select(zeros => new string('0', zeros) + barcode)
            : [];

    /// <summary>Returns whether a number ends in zeros where a spreadsheet would have dropped its digits.</summary>
    public static bool LooksRounded(string barcode)
    {
        if (!IsNumber(barcode))
        {
            return false;
        }

        var significantDigits = barcode.TrimEnd('0').Length;
        return (barcode.Length > StoredDigits && significantDigits <= StoredDigits)
            || (barcode.Length >= MinScientificLength && significantDigits <= ShownDigits);
    }

    private static bool IsNumber(string text) => text is [not '0', ..] && text.All(char.IsAsciiDigit);
}
