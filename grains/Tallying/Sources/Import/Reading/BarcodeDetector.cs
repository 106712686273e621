using System.Text.RegularExpressions;

namespace Actors.Tallying.Sources;

/// <summary>
/// Finds barcodes in the texts of an import, such as a ticket number or a ticket's URL, so that they are never stored
/// in clear.
/// </summary>
public sealed partial class BarcodeDetector
{
    /// <summary>The length from which a barcode is unlikely to occur in an unrelated text.</summary>
    public const int MinDistinctiveLength = 8;

    private static readonly char[] s_separators = [' ', ',', ';', '|', '/', '?', '&', '=', '#', '"'];

    private readonly CertificateSecret _secret;
    private readonly HashSet<string> _barcodesInFile;

    /// <summary>The hashes of the campaign's barcodes that the file does not list.</summary>
    private readonly HashSet<string> _otherHashes;
    private readonly TicketLookups? _lookups;

    public BarcodeDetector(IEnumerable<string> barcodesInFile, EventTickets known)
    {
        _secret = known.Secret;
        _lookups = known.Lookups;
        _barcodesInFile = barcodesInFile
            .Where(Barcodes.IsValid)
            .Select(Barcodes.Normalize)
            .ToHashSet(StringComparer.Ordinal);
        _otherHashes = known
            .Tickets.SelectMany(ticket => ticket.Barcodes ?? [])
            .Select(barcode => barcode.Value)
            .ToHashSet(StringComparer.Ordinal);
        if (_otherHashes.Count > 0)
        {
            _otherHashes.ExceptWith(_barcodesInFile.Select(barcode => _secret.HashBarcode(barcode).Value));
        }
    }

    private bool MayHaveOthers => _otherHashes.Count > 0 || _lookups is not null;

    /// <summary>Returns whether a text contains its row's barcode, or a distinctive barcode of any ticket.</summary>
    /// <param name="ownBarcode">The barcode cell of the text's row, which may be empty.</param>
    public bool ContainsBarcode(string text, string ownBarcode)
    {
        if (text.Length == 0 || (_barcodesInFile.Count == 0 && !MayHaveOthers))
        {
            return false;
        }

        string[] forms = text.Contains('%', StringComparison.Ordinal) ? [text, Uri.UnescapeDataString(text)] : [text];
        return Array.Exists(forms, form => ContainsOwnBarcode(form, ownBarcode) || ContainsAnyBarcode(form));
    }

    private static bool ContainsOwnBarcode(string text, string barcode)
    {
        if (!Barcodes.IsValid(barcode))
        {
            return false;
        }

        var significant = WithoutLeadingZeros(barcode);
        if (significant.Length >= MinDistinctiveLength)
        {
            return text.Contains(significant, StringComparison.OrdinalIgnoreCase);
        }

        // A short barcode must be a whole part of a code or URL. The barcode 2027 must not match the text "Pass 2027".
        var isPhrase = text.Contains(' ', StringComparison.Ordinal) && barcode.Length < MinDistinctiveLength;
        return isPhrase
            ? text.Equals(barcode, StringComparison.OrdinalIgnoreCase)
            : ToWords(text).Contains(ToWords(barcode), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns the runs of letters and digits in a text, with a space before and after each.</summary>
    private static string ToWords(string text) =>
        $" {string.Join(' ', WordRegex().Matches(text).Select(word => WithoutLeadingZeros(word.Value)))} ";

    /// <summary>Removes the zeros that a spreadsheet would drop, unless the rest is too short for a barcode.</summary>
    private static string WithoutLeadingZeros(string text)
    {
        var number = PersonKey.NormalizeNumber(text);
        return number.Length >= Barcodes.MinLength ? number : text;
    }

    private bool ContainsAnyBarcode(string text) =>
        text.Split(s_separators).Append(text).Where(part => part.Length >= MinDistinctiveLength).Any(IsBarcode);

    private bool IsBarcode(string text) =>
        _barcodesInFile.Contains(Barcodes.Normalize(text)) || (MayHaveOthers && IsOtherBarcode(text));

    private bool IsOtherBarcode(string text)
    {
        var hash = _secret.HashBarcode(text).Value;
        _lookups?.AddBarcode(hash);
        return _otherHashes.Contains(hash);
    }

    [GeneratedRegex(@"[\p{L}\p{N}]+", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();
}
