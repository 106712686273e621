using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Pages are Razor components, and emails use the builder, so that no text can miss its encoding.</summary>
public sealed partial class MarkupTests
{
    private static readonly (string File, string Reason)[] s_allowed =
    [
        ("api/Platform/OpenApi/ApiDocs.cs", "Swagger UI takes our constant icon link and style as a string."),
        ("api/Platform/Pages/PublicStartPage.cs", "It searches the built start page for a comment."),
        (
            "infrastructure/Mail/Writing/MailBuilder.cs",
            "It writes the HTML of emails, also in silos, which have no Razor."
        ),
    ];

    /// <summary>Matches tags and hand-written render trees, but no type arguments or named groups.</summary>
    [GeneratedRegex(
        @"</[a-z][a-z0-9]*>|<[a-z][a-z0-9]* [a-z-]+=|(?<!\?)<(?:br|hr|wbr|p|li|td|tr) ?/?>"
            + @"|<!(?i:doctype|--)|\.AddMarkupContent\(",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex MarkupPattern { get; }

    [Fact]
    public void Markup_InCSharp_IsOnlyInTheListedFiles()
    {
        var files =
            from folder in (string[])["api", "grain-interfaces", "grains", "infrastructure", "silo"]
            from file in Directory.EnumerateFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories)
            where File.ReadLines(file).Any(HasMarkup)
            select $"{folder}/{Path.GetRelativePath(Repository.PathOf(folder), file).Replace('\\', '/')}";

        Assert.Equal(
            s_allowed.Select(allowed => allowed.File),
            files.Order(StringComparer.Ordinal),
            StringComparer.Ordinal
        );
    }

    private static bool HasMarkup(string line) =>
        !line.TrimStart().StartsWith("//", StringComparison.Ordinal) && MarkupPattern.IsMatch(line);
}
