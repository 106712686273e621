using System.Xml;
using SpreadCheetah;
using SpreadCheetah.Styling;

namespace Actors.Permits;

/// <summary>What the workbooks have in common.</summary>
internal static class Workbook
{
    public const string ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    public const int MaxRows = 1_048_576;

    private const int MaxText = 32_767;

    /// <summary>As long as the format allows a link to be (<c>HYPERLINK</c>).</summary>
    private const int MaxLink = 255;

    private static readonly SpreadCheetahOptions s_options = new()
    {
        PreserveStringWhitespace = true,
        WriteCellReferenceAttributes = true,
    };

    /// <summary>A text stays one when somebody edits the cell: "=1+1" would become a formula otherwise.</summary>
    public static Style Text => new() { Format = NumberFormat.Standard(StandardNumberFormat.Text) };

    public static Style Link =>
        new() { Font = { Underline = Underline.Single, Color = System.Drawing.Color.FromArgb(0x05, 0x63, 0xC1) } };

    /// <summary>Writes a workbook. It is held until it is whole: 100,000 dossiers are some 4 MB, and what fails is no half of a file.</summary>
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

    /// <summary>A text, whatever is in it. XML does not have these two characters, and the library leaves out only the others that it lacks.</summary>
    public static Cell TextOf(string text, StyleId style) =>
        new(
            text[..Math.Min(text.Length, MaxText)]
                .Replace("\uFFFE", "", StringComparison.Ordinal)
                .Replace("\uFFFF", "", StringComparison.Ordinal),
            style
        );

    /// <summary>Without what XML does not have.</summary>
    public static string Clean(string text) =>
        new([.. text.Where(character => XmlConvert.IsXmlChar(character) || char.IsSurrogate(character))]);

    /// <param name="address">Without quotation marks, as they are in every address (RFC 3986).</param>
    public static Cell LinkTo(string address, StyleId style) =>
        address.Length <= MaxLink
            ? new(new Formula($"HYPERLINK(\"{address}\")"), address, style)
            : TextOf(address, style);
}
