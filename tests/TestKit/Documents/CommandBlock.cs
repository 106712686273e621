using System.Text.RegularExpressions;
using Markdig.Syntax;

namespace Actors.TestKit;

/// <summary>A block of shell commands in a Markdown document: a fenced code block marked <c>sh</c>.</summary>
/// <param name="Sections">The enclosing headings, outermost first.</param>
/// <param name="ExpectedOutput">The <c>text</c> or <c>json</c> block that directly follows, if any.</param>
public sealed partial record CommandBlock(
    string Document,
    int Line,
    ImmutableArray<string> Sections,
    string Commands,
    FencedCodeBlock? ExpectedOutput
)
{
    public string Location => $"{Document}:{Line}";

    [GeneratedRegex(@"\d+([.,]\d+)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex NumberPattern { get; }

    /// <summary>
    /// Compares a command's output with the expected output, and returns the first missing part, or null if all are
    /// present. The expected output is split into parts at line breaks and at <c>…</c>. The parts must appear in order.
    /// Whitespace is ignored, and so are the values of numbers in a <c>text</c> block.
    /// </summary>
    public string? FindMissingOutput(string output)
    {
        var rest = Normalize(output);
        foreach (var part in ExpectedOutput?.Lines.ToString().Split('\n', '…') ?? [])
        {
            var at = rest.IndexOf(Normalize(part), StringComparison.Ordinal);
            if (at < 0)
            {
                return part;
            }

            rest = rest[(at + Normalize(part).Length)..];
        }

        return null;
    }

    private string Normalize(string text) =>
        string.Concat(
            (ExpectedOutput?.Info == "text" ? NumberPattern.Replace(text, "0") : text).Where(c => !char.IsWhiteSpace(c))
        );
}
