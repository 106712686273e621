using System.Xml;
using SpreadCheetah;
using SpreadCheetah.Styling;

namespace Actors.Spreadsheets;

/// <summary>Shared helpers for writing Excel workbooks.</summary>
public static class Workbook
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    public const int MaxRows = 1_048_576;

    private const int MaxTextLength = 32_767;

    /// <summary>The maximum length of the address in a <c>HYPERLINK</c> formula.</summary>
    private const int MaxLinkLength = 255;

    private static readonly SpreadCheetahOptions s_options = new()
    {
        PreserveStringWhitespace = true,
        WriteCellReferenceAttributes = true,
    };

    /// <summary>
    /// The cell style for text. Without it, Excel turns a value such as "=1+1" into a formula when the cell is edited.
    /// </summary>
    public static Style TextStyle => new() { Format = NumberFormat.Standard(StandardNumberFormat.Text) };

    public static Style LinkStyle =>
        new() { Font = { Underline = Underline.Single, Color = System.Drawing.Color.FromArgb(0x05, 0x63, 0xC1) } };

    /// <summary>
    /// Builds a workbook in memory and then copies it to the output, so that a failure never produces a partial file.
    /// The memory cost is small: a workbook of 100,000 dossiers takes about 4 MB.
    /// </summary>
    /// <param name="complete">A callback that modifies the finished workbook, for example to add charts.</param>
    public static async Task WriteAsync(
        Stream output,
        Func<Spreadsheet, Task> write,
        Action<Stream>? complete,
        CancellationToken cancellationToken
    )
    {
        using var file = new MemoryStream();
        await using (var book = await Spreadsheet.CreateNewAsync(file, s_options, cancellationToken))
        {
            await write(book);
            await book.FinishAsync(cancellationToken);
        }

        complete?.Invoke(file);
        file.Position = 0;
        await file.CopyToAsync(output, cancellationToken);
    }

    /// <summary>
    /// Creates a text cell, truncating the text to Excel's limit. Also removes U+FFFE and U+FFFF, which are invalid in
    /// XML. SpreadCheetah removes the other invalid characters itself.
    /// </summary>
    public static Cell CreateTextCell(string text, StyleId style) =>
        new(
            text[..Math.Min(text.Length, MaxTextLength)]
                .Replace("\uFFFE", "", StringComparison.Ordinal)
                .Replace("\uFFFF", "", StringComparison.Ordinal),
            style
        );

    /// <summary>Removes the characters that are invalid in XML.</summary>
    public static string RemoveInvalidXmlChars(string text) =>
        new([.. text.Where(character => XmlConvert.IsXmlChar(character) || char.IsSurrogate(character))]);

    /// <summary>Creates a hyperlink cell, or a text cell if the URL is too long for a link.</summary>
    /// <param name="address">The URL. It must not contain quotation marks, which RFC 3986 does not allow.</param>
    public static Cell CreateLinkCell(string address, StyleId style) =>
        address.Length <= MaxLinkLength
            ? new(new Formula($"HYPERLINK(\"{address}\")"), address, style)
            : CreateTextCell(address, style);
}
