using System.Collections.Concurrent;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Actors.Platform.Tests.Documents;

public sealed class GuideTests
{
    private static readonly ConcurrentDictionary<string, MarkdownFile> s_linkTargets = new(StringComparer.Ordinal);

    /// <summary>
    /// Checks that every code block in the guides declares its language. The tests run only blocks marked <c>sh</c>, so
    /// commands in an unmarked block would go untested.
    /// </summary>
    [Fact]
    public void CodeBlocks_InEveryGuide_DeclareTheirLanguage() =>
        Assert.Empty(
            from guide in MarkdownFile.LoadGuides()
            from block in guide.SyntaxTree.Descendants<CodeBlock>()
            where block is not FencedCodeBlock { Info: "sh" or "text" or "json" or "yaml" or "js" or "mermaid" }
            select $"{guide.Name}:{block.Line + 1}"
        );

    [Fact]
    public void RelativeLinks_InEveryGuide_PointToExistingFilesAndHeadings() =>
        Assert.Empty(
            from guide in MarkdownFile.LoadGuides()
            from link in guide.SyntaxTree.Descendants<LinkInline>()
            where !link.Url!.Contains("://", StringComparison.Ordinal) && !LinkTargetExists(guide, link.Url.Split('#'))
            select $"{guide.Name}:{link.Line + 1} {link.Url}"
        );

    private static bool LinkTargetExists(MarkdownFile guide, string[] link)
    {
        var path = link[0].Length == 0 ? guide.Name : Path.Combine(Path.GetDirectoryName(guide.Name)!, link[0]);
        return Path.Exists(Repository.PathOf(path)) && (link.Length == 1 || HasHeading(path, link[1]));
    }

    private static bool HasHeading(string path, string id)
    {
        var fullPath = Path.GetFullPath(Repository.PathOf(path));
        var target = s_linkTargets.GetOrAdd(fullPath, static (_, name) => new MarkdownFile(name), path);
        return target.SyntaxTree.Descendants<HeadingBlock>().Any(heading => heading.GetAttributes().Id == id);
    }
}
