using AnyAscii;
using PdfSharp.Drawing;
using PdfSharp.Fonts;
using PdfSharp.Pdf;
using QRCoder;

namespace Actors.Api.Tallying;

/// <summary>Draws badges and labels into a PDF.</summary>
internal static class QrLabelPdf
{
    private const int MinFontSize = 5;
    private const double LineHeightFactor = 1.2;

    /// <summary>
    /// Allows only one PDF to be rendered at a time, because the font objects are shared. This also leaves the other
    /// CPU cores free for scans.
    /// </summary>
    private static readonly SemaphoreSlim s_renderLock = new(1);
    private static readonly Dictionary<(int Size, bool IsBold), XFont> s_fonts = [];

    static QrLabelPdf() => GlobalFontSettings.FontResolver = new BundledFonts();

    /// <summary>Renders labels and returns the PDF.</summary>
    /// <param name="labels">
    /// The attendee to print on each label, in order. A null element leaves that label blank.
    /// </param>
    public static async Task<byte[]> WriteAsync(
        string title,
        LabelFormat format,
        Holder?[] labels,
        CancellationToken cancellationToken
    )
    {
        await s_renderLock.WaitAsync(cancellationToken);
        try
        {
            using var document = new PdfDocument
            {
                Info = { Title = title },
                Options = { CompressContentStreams = true },
            };
            document.ViewerPreferences.Elements.SetName("/PrintScaling", "/None");
            foreach (var sheet in labels.Chunk(format.LabelsPerSheet))
            {
                await Task.Run(() => DrawSheet(document.AddPage(), title, format, sheet), cancellationToken);
            }

            using var file = new MemoryStream();
            await document.SaveAsync(file);
            return file.ToArray();
        }
        finally
        {
            s_renderLock.Release();
        }
    }

    private static void DrawSheet(PdfPage page, string title, LabelFormat format, Holder?[] labels)
    {
        page.Width = XUnit.FromMillimeter(format.PaperSize.Width);
        page.Height = XUnit.FromMillimeter(format.PaperSize.Height);
        var codes = new StringBuilder();
        using (var graphics = XGraphics.FromPdfPage(page))
        {
            foreach (var (index, holder) in labels.Index().Where(label => label.Item is not null))
            {
                var bounds = format.GetLabelBounds(index);
                if (format.HasCutLines)
                {
                    graphics.DrawRectangle(new XPen(XColors.Silver, 0.3), bounds);
                }

                var codeBounds = DrawLabel(graphics, bounds, title, holder!);
                AppendQrCode(codes, holder!.QrText, codeBounds, page.Height.Point);
            }
        }

        page.Contents.AppendContent().CreateStream(Encoding.ASCII.GetBytes(codes.ToString()));
    }

    /// <summary>
    /// Draws a label's text and returns the square reserved for the QR code. The code is beside the text on a
    /// landscape label and below it on a portrait label.
    /// </summary>
    private static XRect DrawLabel(XGraphics graphics, XRect label, string title, Holder holder)
    {
        var unit = Math.Min(label.Width, label.Height) / 16;
        var isPortrait = label.Height > label.Width;
        var side = isPortrait ? 10 * unit : Math.Min(13 * unit, label.Width / 2);
        var code = isPortrait
            ? new XRect(label.Center.X - (side / 2), label.Bottom - side - (3 * unit), side, side)
            : new XRect(label.X + (unit / 2), label.Center.Y - (side / 2) - unit, side, side);
        var textArea = isPortrait
            ? new XRect(new XPoint(label.X + unit, label.Y + unit), new XPoint(label.Right - unit, code.Y))
            : new XRect(new XPoint(code.Right, label.Y + unit), new XPoint(label.Right - unit, label.Bottom - unit));
        var small = unit * (isPortrait ? 0.75 : 1);
        DrawText(graphics, title, Band(0, 0.22), small, isBold: false);
        DrawText(graphics, holder.NameOrEmpty, Band(0.22, 0.56), 2 * small, isBold: true);
        DrawText(graphics, holder.Category, Band(0.78, 0.22), small, isBold: false);
        DrawText(graphics, holder.Code, new(code.X, code.Bottom, side, 1.7 * small), 1.35 * small, isBold: true);
        return code;

        XRect Band(double top, double height) =>
            new(textArea.X, textArea.Y + (top * textArea.Height), textArea.Width, height * textArea.Height);
    }

    /// <summary>
    /// Draws text centred in a box, in the largest font size that fits. Text that overflows at the minimum size is
    /// clipped.
    /// </summary>
    private static void DrawText(XGraphics graphics, string text, XRect box, double maxFontSize, bool isBold)
    {
        var size = (int)maxFontSize;
        var words = ToPrintable(text, GetFont(size, isBold))
            .Replace("-", "-\n", StringComparison.Ordinal)
            .Replace(" ", " \n", StringComparison.Ordinal)
            .Split('\n');
        var lines = Wrap();
        while (size > MinFontSize && (lines.Count * size * LineHeightFactor > box.Height || !lines.TrueForAll(Fits)))
        {
            size--;
            lines = Wrap();
        }

        var state = graphics.Save();
        graphics.IntersectClip(box);
        var top = Math.Max(box.Y, box.Center.Y - (lines.Count * size * LineHeightFactor / 2));
        foreach (var (index, line) in lines.Index())
        {
            graphics.DrawString(
                line.Trim(),
                GetFont(size, isBold),
                XBrushes.Black,
                box.Center.X,
                top + (index * size * LineHeightFactor),
                XStringFormats.TopCenter
            );
        }

        graphics.Restore(state);

        bool Fits(string line) => graphics.MeasureString(line.Trim(), GetFont(size, isBold)).Width <= box.Width;

        List<string> Wrap()
        {
            var wrapped = new List<string>();
            foreach (var word in words)
            {
                if (wrapped.Count > 0 && Fits(wrapped[^1] + word))
                {
                    wrapped[^1] += word;
                }
                else
                {
                    wrapped.Add(word);
                }
            }

            return wrapped;
        }
    }

    /// <summary>Transliterates the characters that the font lacks. The font covers Latin, Greek and Cyrillic.</summary>
    private static string ToPrintable(string text, XFont font) =>
        string.Concat(
            ColumnText
                .Truncate(MailMessages.ToSingleLine(text))
                .EnumerateRunes()
                .Select(letter =>
                    letter.IsBmp && GlyphHelper.GlyphIndexFromCodePoint(letter.Value, font) > 0
                        ? $"{letter}"
                        : $"{letter}".Transliterate()
                )
        );

    /// <summary>
    /// Appends the PDF drawing commands for a QR code, scaled to fill a square including its blank margin. The code is
    /// filled as a single path, so that no thin lines appear between its rows.
    /// </summary>
    private static void AppendQrCode(StringBuilder content, string text, XRect square, double pageHeight)
    {
        using var code = QRCodeGenerator.GenerateQrCode(text, QrImage.ErrorCorrection);
        var module = square.Width / code.ModuleMatrix.Count;
        content.Append($"\nq 0 g {module:F4} 0 0 {-module:F4} {square.X:F2} {pageHeight - square.Y:F2} cm\n");
        foreach (var (y, row) in code.ModuleMatrix.Index())
        {
            // Draw one rectangle per run of dark squares. Each row ends in the blank margin, so no run is left undrawn.
            var run = 0;
            for (var x = 0; x < row.Length; x++)
            {
                if (row[x])
                {
                    run++;
                }
                else if (run > 0)
                {
                    content.Append($"{x - run} {y} {run} 1 re\n");
                    run = 0;
                }
            }
        }

        content.Append("f Q\n");
    }

    private static XFont GetFont(int size, bool isBold)
    {
        if (!s_fonts.TryGetValue((size, isBold), out var font))
        {
            var style = isBold ? XFontStyleEx.Bold : XFontStyleEx.Regular;
            font = new XFont("Liberation Sans", size, style, new XPdfFontOptions(PdfFontEncoding.Unicode));
            s_fonts[(size, isBold)] = font;
        }

        return font;
    }

    /// <summary>Loads Liberation Sans from the bundled pdf.js, so that the host needs no installed fonts.</summary>
    private sealed class BundledFonts : IFontResolver
    {
        public FontResolverInfo ResolveTypeface(string familyName, bool bold, bool italic) =>
            new(bold ? "LiberationSans-Bold" : "LiberationSans-Regular");

        public byte[] GetFont(string faceName) =>
            File.ReadAllBytes(Path.Combine(StaticPages.WebRootPath, "pdfjs", "standard_fonts", $"{faceName}.ttf"));
    }
}
