using AnyAscii;

namespace Actors.Api.Pdf;

/// <summary>Turns text in any script into glyphs, and breaks it into lines. It is not thread-safe.</summary>
/// <param name="language">The BCP 47 tag of the document.</param>
/// <param name="isRightToLeft">The direction of the document.</param>
public sealed class TextShaper(FontLibrary fonts, string language, bool isRightToLeft = false) : IDisposable
{
    /// <summary>Longer text is cut. No page has room for it, and wrapping takes quadratic time.</summary>
    private const int MaxLength = 2_000;
    private const int MaxCachedLines = 2_000;
    private const string Ellipsis = "…";

    private static readonly uint s_commonScript = HarfBuzz.ToTag("Zyyy");
    private static readonly uint s_inheritedScript = HarfBuzz.ToTag("Zinh");

    private readonly Dictionary<(string Text, bool IsBold, string? Language), ShapedLine> _cache = [];
    private nint _buffer = HarfBuzz.CreateBuffer();

    public void Dispose()
    {
        HarfBuzz.DestroyBuffer(_buffer);
        _buffer = 0;
    }

    /// <summary>Returns the width of text on one line, in points.</summary>
    public double Measure(string text, TextStyle style) => Shape(text, style).GetWidth(style.Size);

    /// <summary>Shapes text as one line. Characters that no font has are transliterated.</summary>
    public ShapedLine Shape(string text, TextStyle style)
    {
        ObjectDisposedException.ThrowIf(_buffer == 0, this);
        var key = (text, style.Bold, style.Language);
        if (!_cache.TryGetValue(key, out var line))
        {
            if (_cache.Count == MaxCachedLines)
            {
                _cache.Clear();
            }

            line = ShapeLine(Clean(text), style.Bold, style.Language ?? CjkLanguages.Detect(text) ?? language);
            _cache[key] = line;
        }

        return line;
    }

    /// <summary>
    /// Breaks text into lines after spaces and hyphens, and inside words that are wider than a line. If it needs more
    /// than <paramref name="maxLines"/>, the last line ends with an ellipsis.
    /// </summary>
    public IReadOnlyList<string> Wrap(string text, TextStyle style, double width, int maxLines = int.MaxValue)
    {
        var lines = new List<string>();
        var line = "";
        foreach (var word in SplitWords(text))
        {
            foreach (var piece in Fits(word) ? [word] : SplitClusters(word))
            {
                if (line.Length > 0 && !Fits(line + piece))
                {
                    if (lines.Count + 1 >= maxLines)
                    {
                        lines.Add(EndWithEllipsis(line, style, width));
                        return BidiIsolates.CarryAcross(lines, isRightToLeft);
                    }

                    lines.Add(line.TrimEnd());
                    line = "";
                }

                line = (line + piece).TrimStart();
            }
        }

        if (line.Length > 0)
        {
            lines.Add(line.TrimEnd());
        }

        return BidiIsolates.CarryAcross(lines, isRightToLeft);

        bool Fits(string candidate) => Measure(candidate.TrimEnd(), style) <= width;
    }

    /// <summary>Splits text at the places where a line may break. Each word keeps its trailing space or hyphen.</summary>
    public static string[] SplitWords(string text) =>
        Clean(text)
            .Replace(" ", " \n", StringComparison.Ordinal)
            .Replace("-", "-\n", StringComparison.Ordinal)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Puts text on one line, and removes the direction overrides, which <see cref="Bidi"/> lacks.</summary>
    private static string Clean(string text)
    {
        var clean = new StringBuilder();
        foreach (var character in BidiText.IsolatePhoneNumbers(text).EnumerateRunes())
        {
            if (clean.Length >= MaxLength)
            {
                return clean + Ellipsis;
            }

            if (Rune.IsControl(character) || character.Value is ' ' or 0x2028 or 0x2029)
            {
                clean.Append(clean is [.., not ' '] ? " " : "");
            }
            else if (character.Value is not ((>= 0x202A and <= 0x202E) or 0x2060))
            {
                clean.Append(character);
            }
        }

        return clean.ToString().TrimEnd();
    }

    private static List<string> SplitClusters(string text)
    {
        var clusters = new List<string>();
        var elements = StringInfo.GetTextElementEnumerator(text);
        while (elements.MoveNext())
        {
            clusters.Add(elements.GetTextElement());
        }

        return clusters;
    }

    /// <summary>Groups clusters of the same font, direction and script, in order from left to right.</summary>
    private List<Run> SplitRuns(List<Cluster> clusters)
    {
        var characters = clusters.ConvertAll(cluster => Rune.GetRuneAt(cluster.Text, 0));
        var levels = Bidi.GetLevels([.. characters], isRightToLeft);
        var scripts = characters.ConvertAll(HarfBuzz.GetScript);
        var script = scripts.FirstOrDefault(IsSpecificScript, s_commonScript);
        var runs = new List<Run>();
        var start = 0;
        foreach (var (index, cluster) in clusters.Index())
        {
            // Spaces, digits and punctuation belong to the script before them.
            script = IsSpecificScript(scripts[index]) ? scripts[index] : script;
            var end = start + cluster.Printed.Length;
            if (runs is [.., var last] && (last.Font, last.Level, last.Script) == (cluster.Font, levels[index], script))
            {
                runs[^1] = last with { End = end };
            }
            else
            {
                runs.Add(new Run(cluster.Font, levels[index], script, start, end));
            }

            start = end;
        }

        Bidi.Reorder(runs, run => run.Level);
        return runs;
    }

    private static bool IsSpecificScript(uint script) => script != s_commonScript && script != s_inheritedScript;

    private string EndWithEllipsis(string line, TextStyle style, double width)
    {
        var clusters = SplitClusters(line);
        while (true)
        {
            var shortened = string.Concat(clusters).TrimEnd() + Ellipsis;
            if (clusters.Count == 0 || Measure(shortened, style) <= width)
            {
                return shortened;
            }

            clusters.RemoveAt(clusters.Count - 1);
        }
    }

    private ShapedLine ShapeLine(string text, bool isBold, string textLanguage)
    {
        var clusters = new List<Cluster>();
        var isTransliterated = false;
        foreach (var cluster in SplitClusters(text))
        {
            if (fonts.Find(cluster, isBold, textLanguage) is { } font)
            {
                clusters.Add(new Cluster(cluster, font));
                continue;
            }

            isTransliterated = true;
            var latin = cluster.Transliterate();
            var latinFont = fonts.Find("?", isBold, textLanguage)!;
            clusters.Add(new Cluster(latin.Length > 0 ? latin : "?", latinFont));
        }

        var printed = string.Concat(clusters.Select(cluster => cluster.Printed));
        var glyphs = new List<ShapedGlyph>();
        var x = 0;
        var runs = SplitRuns(clusters).FindAll(run => run.End > run.Start);
        foreach (var run in runs)
        {
            x = ShapeRun(printed, run, textLanguage, x, glyphs);
        }

        return new ShapedLine(printed, glyphs, x, isTransliterated)
        {
            Source = string.Concat(text.Where(character => !BidiIsolates.IsControl(character))),
            HasRightToLeftText = printed.EnumerateRunes().Any(Bidi.IsRightToLeftLetter),
        };
    }

    /// <summary>Appends the glyphs of a run that starts at <paramref name="x"/>, and returns where it ends.</summary>
    private int ShapeRun(string text, Run run, string textLanguage, int x, List<ShapedGlyph> glyphs)
    {
        HarfBuzz.ClearBuffer(_buffer);
        HarfBuzz.AddText(_buffer, text, text.Length, run.Start, run.End - run.Start);
        HarfBuzz.SetDirection(_buffer, run.IsRightToLeft ? HarfBuzz.RightToLeft : HarfBuzz.LeftToRight);
        HarfBuzz.SetScript(_buffer, run.Script);
        HarfBuzz.SetLanguage(_buffer, HarfBuzz.GetLanguage(textLanguage, length: -1));
        HarfBuzz.Shape(run.Font.Handle, _buffer, features: 0, featureCount: 0);

        var shaped = HarfBuzz.GetGlyphs(_buffer).ToArray();
        var positions = HarfBuzz.GetPositions(_buffer).ToArray();
        int[] boundaries = [.. shaped.Select(glyph => glyph.Cluster).Append(run.End).Distinct().Order()];
        foreach (var cluster in Enumerable.Range(0, shaped.Length).GroupBy(index => shaped[index].Cluster))
        {
            var end = boundaries[Array.BinarySearch(boundaries, cluster.Key) + 1];
            var logical = text[cluster.Key..end];
            var visual = run.IsRightToLeft ? string.Concat(logical.EnumerateRunes().Reverse()) : logical;
            var widest = cluster.MaxBy(index => positions[index].XAdvance);
            foreach (var index in cluster)
            {
                var position = positions[index];
                var characters = index == widest ? visual : "";
                glyphs.Add(new(run.Font, shaped[index].Id, x + position.XOffset, position.YOffset, characters));
                x += position.XAdvance;
            }
        }

        return x;
    }

    private sealed record Cluster(string Text, FontFace Font)
    {
        public string Printed => BidiIsolates.IsControl(Text[0]) ? "" : Text;
    }

    private sealed record Run(FontFace Font, int Level, uint Script, int Start, int End)
    {
        public bool IsRightToLeft => int.IsOddInteger(Level);
    }
}
