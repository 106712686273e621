using System.Text.RegularExpressions;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Actors.Platform.Tests.Documents;

public sealed partial class ThreatModelTests
{
    [Fact]
    public void Tests_NamedInTheThreatModel_Exist()
    {
        var files = Directory
            .EnumerateDirectories(Repository.PathOf("tests"), "*.Tests")
            .SelectMany(project => Directory.EnumerateFiles(project, "*.cs", SearchOption.AllDirectories))
            .ToLookup(path => Path.GetFileName(path).Split('.')[0]);
        var names = new MarkdownFile("docs/reference/threats.md")
            .SyntaxTree.Descendants<CodeInline>()
            .Select(code => code.Content)
            .Where(name => TestNameRegex().IsMatch(name))
            .ToList();

        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.True(Exists(name.Split('.')), $"The test {name} does not exist."));

        bool Exists(string[] name) =>
            files[name[0]]
                .Any(path =>
                    name.Length == 1 || File.ReadAllText(path).Contains($" {name[1]}(", StringComparison.Ordinal)
                );
    }

    /// <summary>Matches the name of a test class, optionally followed by one of its methods.</summary>
    [GeneratedRegex(@"^\w+(?:Tests|Conformance)(?:\.\w+)?$", RegexOptions.NonBacktracking)]
    private static partial Regex TestNameRegex();
}
