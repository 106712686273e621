using Actors.Api.Pdf;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Fits texts into a box. A text first shrinks, then wraps, and is cut only at the smallest size.</summary>
internal sealed class TextFitter(TextShaper shaper)
{
    /// <summary>The smallest font size that is legible in print, in points.</summary>
    public const double MinSize = 5;

    /// <summary>Noto Sans needs this much to keep the marks of Vietnamese, Thai or Arabic lines apart.</summary>
    public const double LineHeight = 1.3;

    /// <summary>How far a text shrinks to stay on one line.</summary>
    private const double SingleLineScale = 0.7;

    private const double ScaleStep = 0.92;

    /// <summary>Returns the style in which a text fits on one line, or null if it would have to shrink too far.</summary>
    public TextStyle? FitOnOneLine(string text, TextStyle style, double width)
    {
        var size = GetLargestSize(text, style, width);
        return size >= Math.Max(MinSize, style.Size * SingleLineScale) ? style with { Size = size } : null;
    }

    /// <summary>Fits texts one below the other. Empty texts are left out.</summary>
    /// <param name="texts">The texts with their preferred styles, most important first.</param>
    public (List<FittedLine> Lines, bool IsCut) Fit(
        IEnumerable<(string Text, TextStyle Style)> texts,
        double width,
        double height
    )
    {
        var blocks = texts.Where(block => !string.IsNullOrWhiteSpace(block.Text)).ToList();
        while (true)
        {
            var lines = blocks.SelectMany(block => Wrap(block.Text, block.Style, width)).ToList();
            if (lines.Sum(line => line.Style.Size * LineHeight) <= height)
            {
                return (lines, IsCut: false);
            }

            if (blocks.TrueForAll(block => block.Style.Size <= MinSize))
            {
                return (Cut(blocks, width, height), IsCut: true);
            }

            blocks = blocks.ConvertAll(block => (block.Text, Scale(block.Style, ScaleStep)));
        }
    }

    private IEnumerable<FittedLine> Wrap(string text, TextStyle style, double width)
    {
        if (FitOnOneLine(text, style, width) is { } singleLine)
        {
            return [new FittedLine(text, singleLine)];
        }

        // Shrink further rather than break a word, unless the word is too long even at the smallest size. That is the
        // case in scripts without spaces.
        var wrapped = Scale(style, SingleLineScale);
        var wordSize = TextShaper
            .SplitWords(text)
            .Select(word => GetLargestSize(word, wrapped, width))
            .DefaultIfEmpty(wrapped.Size)
            .Min();
        wrapped = wordSize >= MinSize ? wrapped with { Size = wordSize } : wrapped;
        return shaper.Wrap(text, wrapped, width).Select(line => new FittedLine(line, wrapped));
    }

    /// <summary>Shares out the lines that there is room for. Each text keeps at least one while there are enough.</summary>
    private List<FittedLine> Cut(List<(string Text, TextStyle Style)> blocks, double width, double height)
    {
        var room = Math.Max(1, (int)(height / (MinSize * LineHeight)));
        var lines = new List<FittedLine>();
        foreach (var (index, (text, style)) in blocks.Take(room).Index())
        {
            var maxLines = Math.Max(1, room - lines.Count - (blocks.Count - index - 1));
            lines.AddRange(shaper.Wrap(text, style, width, maxLines).Select(line => new FittedLine(line, style)));
        }

        return lines;
    }

    /// <summary>Rounds down to a tenth of a point, so that rounding errors never make the text too wide.</summary>
    private double GetLargestSize(string text, TextStyle style, double width)
    {
        var natural = shaper.Measure(text, style);
        return natural <= width ? style.Size : Math.Floor(10 * style.Size * width / natural) / 10;
    }

    private static TextStyle Scale(TextStyle style, double factor) =>
        style with
        {
            Size = Math.Max(MinSize, style.Size * factor),
        };
}

/// <summary>A line of text in the style in which it fits.</summary>
internal sealed record FittedLine(string Text, TextStyle Style);
