using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Syntax;

namespace Actors.TestKit;

/// <summary>A parsed Markdown document and its shell command blocks.</summary>
public sealed class MarkdownFile
{
    private static readonly MarkdownPipeline s_pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UsePreciseSourceLocation()
        .Build();

    /// <param name="name">The path relative to the repository root.</param>
    public MarkdownFile(string name)
    {
        var text = File.ReadAllText(Repository.PathOf(name)).ReplaceLineEndings("\n");
        Name = name;
        Syntax = Markdown.Parse(text, s_pipeline);
        var headings = ImmutableList<(int Level, string Title)>.Empty;
        foreach (var block in Syntax.Descendants<LeafBlock>())
        {
            if (block is HeadingBlock heading)
            {
                headings = headings
                    .RemoveAll(above => above.Level >= heading.Level)
                    .Add((heading.Level, text.Split('\n')[heading.Line].Trim('#', ' ')));
            }
            else if (block is FencedCodeBlock { Info: "sh", Parent: { } parent })
            {
                var nextBlock = parent.ElementAtOrDefault(parent.IndexOf(block) + 1) as FencedCodeBlock;
                var expectedOutput = nextBlock is { Info: "text" or "json" } ? nextBlock : null;
                Blocks = Blocks.Add(
                    new CommandBlock(
                        name,
                        block.Line + 1,
                        [.. headings.Select(above => above.Title)],
                        block.Lines.ToString(),
                        expectedOutput
                    )
                );
            }
        }
    }

    public string Name { get; }

    public MarkdownDocument Syntax { get; }

    public ImmutableArray<CommandBlock> Blocks { get; } = [];

    /// <summary>Returns the documents whose commands are tested: README, CONTRIBUTING, docs/ and deploy/.</summary>
    public static IEnumerable<MarkdownFile> Guides() =>
        Below("docs").Concat(Below("deploy")).Prepend(new("CONTRIBUTING.md")).Prepend(new("README.md"));

    public static IEnumerable<MarkdownFile> Below(string folder) =>
        Directory
            .EnumerateFiles(Repository.PathOf(folder), "*.md", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Repository.Root, path).Replace(Path.DirectorySeparatorChar, '/'))
            .Where(name => !name.Contains("node_modules", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(name => new MarkdownFile(name));
}

/// <summary>A fenced code block marked <c>sh</c>.</summary>
/// <param name="Sections">The enclosing headings, outermost first.</param>
/// <param name="ExpectedOutput">The expected output: the <c>text</c> or <c>json</c> block directly after it, if any.</param>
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
