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
        SyntaxTree = Markdown.Parse(text, s_pipeline);
        var lines = text.Split('\n');
        var headings = ImmutableList<(int Level, string Title)>.Empty;
        foreach (var block in SyntaxTree.Descendants<LeafBlock>())
        {
            if (block is HeadingBlock heading)
            {
                headings = headings
                    .RemoveAll(above => above.Level >= heading.Level)
                    .Add((heading.Level, lines[heading.Line].Trim('#', ' ')));
            }
            else if (block is FencedCodeBlock { Info: "sh", Parent: { } parent })
            {
                var nextBlock = parent.ElementAtOrDefault(parent.IndexOf(block) + 1) as FencedCodeBlock;
                var expectedOutput = nextBlock is { Info: "text" or "json" } ? nextBlock : null;
                CommandBlocks = CommandBlocks.Add(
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

    public MarkdownDocument SyntaxTree { get; }

    public ImmutableArray<CommandBlock> CommandBlocks { get; } = [];

    /// <summary>Returns the documents whose commands are tested: README, CONTRIBUTING, docs/ and deploy/.</summary>
    public static IEnumerable<MarkdownFile> LoadGuides() =>
        LoadFolder("docs").Concat(LoadFolder("deploy")).Prepend(new("CONTRIBUTING.md")).Prepend(new("README.md"));

    public static IEnumerable<MarkdownFile> LoadFolder(string folder) =>
        Directory
            .EnumerateFiles(Repository.PathOf(folder), "*.md", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Repository.Root, path).Replace(Path.DirectorySeparatorChar, '/'))
            .Where(name => !name.Contains("node_modules", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(name => new MarkdownFile(name));
}
