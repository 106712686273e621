using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>
/// Draws on a PDF page whose size is already set. Distances are in points from the top left corner, and colours have
/// the form <c>#rrggbb</c>. Disposing the canvas writes the drawing into the page.
/// </summary>
/// <remarks>It tags nothing, which suits only badges. Documents use <see cref="TaggedPdf"/>.</remarks>
public sealed class PdfCanvas(PdfPage page) : IDisposable
{
    /// <summary>The distance of the control points with which a Bézier curve approximates a quarter circle.</summary>
    private const double CircleControl = 0.5523;

    private readonly Dictionary<PdfDictionary, string> _resourceNames = [];
    private StringBuilder _content = new();

    public double Height { get; } = page.Height.Point;

    /// <summary>Returns the operands of a PDF colour operator.</summary>
    public static string FormatColour(string colour) =>
        string.Join(' ', Convert.FromHexString(colour.AsSpan(1)).Select(channel => $"{channel / 255.0:0.###}"));

    public void Dispose() => Flush();

    public void FillRectangle(double x, double y, double width, double height, string colour) =>
        Append($"{FormatColour(colour)} rg {FormatRectangle(x, y, width, height)} f");

    public void FillCircle(double centreX, double centreY, double radius, string colour)
    {
        const double K = CircleControl;
        Append($"q {FormatColour(colour)} rg {radius:F2} 0 0 {radius:F2} {centreX:F2} {Height - centreY:F2} cm 1 0 m");
        Append($"1 {K} {K} 1 0 1 c -{K} 1 -1 {K} -1 0 c -1 -{K} -{K} -1 0 -1 c {K} -1 1 -{K} 1 0 c f Q");
    }

    public void DrawLine(double x1, double y1, double x2, double y2, string colour, double width) =>
        Append($"{FormatColour(colour)} RG {width:F2} w {x1:F2} {Height - y1:F2} m {x2:F2} {Height - y2:F2} l S");

    /// <summary>Restricts drawing to a rectangle until the result is disposed.</summary>
    public IDisposable Clip(double x, double y, double width, double height)
    {
        Append($"q {FormatRectangle(x, y, width, height)} W n");
        return new ClipScope(this);
    }

    /// <summary>Draws a QR code in black on white. The size includes the quiet zone.</summary>
    public void DrawQrCode(string text, double x, double y, double size)
    {
        var code = QrModules.Encode(text);
        var module = size / code.Size;
        FillRectangle(x, y, size, size, "#ffffff");

        // The bars are filled as a single path, so that no thin lines appear between the rows.
        Append($"q 0 g {module:F4} 0 0 {-module:F4} {x:F2} {Height - y:F2} cm");
        foreach (var bar in code.Bars)
        {
            _content.Append($"{bar.X} {bar.Y} {bar.Length} 1 re\n");
        }

        Append("f Q");
    }

    public void DrawImage(PdfPicture picture, double x, double y, double width, double height)
    {
        var name = UseResource("/XObject", picture.Dictionary);
        Append($"q {width:F2} 0 0 {height:F2} {x:F2} {Height - y - height:F2} cm {name} Do Q");
    }

    /// <summary>Appends PDF operators, whose origin is the bottom left corner.</summary>
    public void Append(string operators) => _content.Append(operators).Append('\n');

    /// <summary>Lists an object among the page's resources, and returns the name by which operators refer to it.</summary>
    /// <param name="category">The kind of resource: <c>/Font</c> or <c>/XObject</c>.</param>
    public string UseResource(string category, PdfDictionary resource)
    {
        if (!_resourceNames.TryGetValue(resource, out var name))
        {
            var resources = page.Resources.Elements.GetDictionary(category) ?? new PdfDictionary(page.Owner);
            page.Resources.Elements[category] = resources;
            name = $"/R{resources.Elements.Count}";
            resources.Elements.SetReference(name, resource);
            _resourceNames[resource] = name;
        }

        return name;
    }

    /// <summary>Writes what has been drawn so far into the page.</summary>
    public void Flush()
    {
        if (_content.Length > 0)
        {
            PdfStreams.Fill(page.Contents.AppendContent(), Encoding.ASCII.GetBytes(_content.ToString()));

            // Clear would keep the buffer, for each of up to 2,000 pages.
            _content = new StringBuilder();
        }
    }

    private string FormatRectangle(double x, double y, double width, double height) =>
        $"{x:F2} {Height - y - height:F2} {width:F2} {height:F2} re";

    private sealed class ClipScope(PdfCanvas canvas) : IDisposable
    {
        public void Dispose() => canvas.Append("Q");
    }
}
