using System.Text.RegularExpressions;
using Markdig.Syntax;

namespace Actors.TestKit;

/// <summary>A fenced code block marked <c>sh</c>.</summary>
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
    private static partial Regex Number { get; }

    /// <summary>
    /// Returns the first part of the expected output that is missing, or null. Parts are separated by line breaks and
    /// <c>…</c>, and must appear in order. Whitespace is ignored. In a <c>text</c> block, any number matches any other.
    /// </summary>
    public string? MissingFrom(string output)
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
            (ExpectedOutput?.Info == "text" ? Number.Replace(text, "0") : text).Where(c => !char.IsWhiteSpace(c))
        );
}
