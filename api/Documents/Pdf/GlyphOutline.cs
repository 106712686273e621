using System.Drawing;
using System.Runtime.InteropServices;

namespace Actors.Api.Pdf;

/// <summary>The contours of a glyph in font units, with the y axis pointing up.</summary>
public sealed unsafe class GlyphOutline
{
    private static readonly nint s_drawFunctions = CreateDrawFunctions();

    private readonly List<Segment> _segments = [];

    private GlyphOutline() { }

    private enum SegmentKind
    {
        Move,
        Line,
        Curve,
    }

    public bool IsEmpty => _segments.Count == 0;

    public static GlyphOutline Read(nint font, uint glyph)
    {
        var outline = new GlyphOutline();
        using var handle = new GCHandle<GlyphOutline>(outline);
        HarfBuzz.DrawGlyph(font, glyph, s_drawFunctions, GCHandle<GlyphOutline>.ToIntPtr(handle));
        return outline;
    }

    /// <summary>Returns a box that contains the glyph.</summary>
    public (int Left, int Bottom, int Right, int Top) GetBounds()
    {
        var points = _segments.SelectMany(segment => segment.Points).DefaultIfEmpty().ToList();
        return (points.Min(p => p.X), points.Min(p => p.Y), points.Max(p => p.X), points.Max(p => p.Y));
    }

    /// <summary>Returns the PDF operators that fill the glyph.</summary>
    public string ToPdf()
    {
        var path = new StringBuilder();
        foreach (var segment in _segments)
        {
            path.AppendJoin(' ', segment.Points.Select(point => $"{point.X} {point.Y}"));
            path.Append(' ').Append("mlc"[(int)segment.Kind]).Append('\n');
        }

        return IsEmpty ? "" : path.Append('f').ToString();
    }

    /// <summary>Appends the glyph at an offset to the data of an SVG path.</summary>
    public void AppendSvg(StringBuilder path, int x, int y)
    {
        foreach (var segment in _segments)
        {
            path.Append("MLC"[(int)segment.Kind]);
            path.AppendJoin(' ', segment.Points.Select(point => $"{point.X + x} {point.Y + y}"));
        }
    }

    /// <summary>HarfBuzz converts quadratic curves to cubic ones, because no function is set for them.</summary>
    private static nint CreateDrawFunctions()
    {
        delegate* unmanaged<nint, nint, nint, float, float, nint, void> move = &OnMove;
        delegate* unmanaged<nint, nint, nint, float, float, nint, void> line = &OnLine;
        delegate* unmanaged<nint, nint, nint, float, float, float, float, float, float, nint, void> curve = &OnCurve;
        var functions = HarfBuzz.CreateDrawFunctions();
        HarfBuzz.SetMoveFunction(functions, move, userData: 0, destroy: 0);
        HarfBuzz.SetLineFunction(functions, line, userData: 0, destroy: 0);
        HarfBuzz.SetCurveFunction(functions, curve, userData: 0, destroy: 0);
        return functions;
    }

#pragma warning disable IDE0060 // HarfBuzz defines the parameters of its callbacks.
    [UnmanagedCallersOnly]
    private static void OnMove(nint functions, nint outline, nint state, float x, float y, nint userData) =>
        Add(outline, SegmentKind.Move, Round(x, y));

    [UnmanagedCallersOnly]
    private static void OnLine(nint functions, nint outline, nint state, float x, float y, nint userData) =>
        Add(outline, SegmentKind.Line, Round(x, y));

    [UnmanagedCallersOnly]
    private static void OnCurve(
        nint functions,
        nint outline,
        nint state,
        float x1,
        float y1,
        float x2,
        float y2,
        float x,
        float y,
        nint userData
    ) => Add(outline, SegmentKind.Curve, Round(x1, y1), Round(x2, y2), Round(x, y));
#pragma warning restore IDE0060

    private static void Add(nint outline, SegmentKind kind, params Point[] points) =>
        GCHandle<GlyphOutline>.FromIntPtr(outline).Target._segments.Add(new Segment(kind, points));

    private static Point Round(float x, float y) => Point.Round(new PointF(x, y));

    private sealed record Segment(SegmentKind Kind, Point[] Points);
}
