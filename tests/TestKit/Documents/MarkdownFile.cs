using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Syntax;

namespace Actors.TestKit;

/// <summary>A parsed document and its blocks of commands.</summary>
public sealed class MarkdownFile
{
    private static readonly MarkdownPipeline s_pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UsePreciseSourceLocation()
        .Build();

    /// <param name="name">Its path, seen from the repository.</param>
    public MarkdownFile(string name)
    {
        var text = File.ReadAllText(Repository.PathOf(name)).ReplaceLineEndings("\n");
        (Name, Syntax) = (name, Markdown.Parse(text, s_pipeline));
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
                var answer = parent.ElementAtOrDefault(parent.IndexOf(block) + 1)
                    is FencedCodeBlock { Info: "text" or "json" } next
                    ? next
                    : null;
                Blocks = Blocks.Add(
                    new CommandBlock(
                        name,
                        block.Line + 1,
                        [.. headings.Select(above => above.Title)],
                        block.Lines.ToString(),
                        answer
                    )
                );
            }
        }
    }

    public string Name { get; }

    public MarkdownDocument Syntax { get; }

    public ImmutableArray<CommandBlock> Blocks { get; } = [];

    /// <summary>The documents whose commands have to run: README, CONTRIBUTING, and all below docs/ and deploy/.</summary>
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

/// <summary>A block marked <c>sh</c>.</summary>
/// <param name="Sections">The headings above it, the outermost first.</param>
/// <param name="Answer">The <c>text</c> or <c>json</c> block that follows it directly.</param>
public sealed partial record CommandBlock(
    string Document,
    int Line,
    ImmutableArray<string> Sections,
    string Commands,
    FencedCodeBlock? Answer
)
{
    public string Place => $"{Document}:{Line}";

    [GeneratedRegex(@"\d+([.,]\d+)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Number { get; }

    /// <summary>
    /// The first part of the answer that the output lacks, or null. Parts end at line breaks and at <c>…</c>, and come in their order.
    /// Spaces do not count; in a <c>text</c> any number matches any other.
    /// </summary>
    public string? MissingFrom(string output)
    {
        var rest = Loose(output);
        foreach (var part in Answer?.Lines.ToString().Split('\n', '…') ?? [])
        {
            var at = rest.IndexOf(Loose(part), StringComparison.Ordinal);
            if (at < 0)
            {
                return part;
            }

            rest = rest[(at + Loose(part).Length)..];
        }

        return null;
    }

    private string Loose(string text) =>
        string.Concat((Answer?.Info == "text" ? Number.Replace(text, "0") : text).Where(c => !char.IsWhiteSpace(c)));
}
