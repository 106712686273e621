using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that each top-level class is in a file with the same name.</summary>
public sealed partial class SourceLayoutTests
{
    [GeneratedRegex(
        @"^(?:public|internal) (?:[a-z]+ )*?(?<!record )(?:class|interface) (?<name>\w+)",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex TopLevelClassPattern { get; }

    [Theory]
    [InlineData("infrastructure")]
    [InlineData("grain-interfaces")]
    [InlineData("grains")]
    [InlineData("silo")]
    [InlineData("api")]
    [InlineData("bench")]
    [InlineData("tour")]
    [InlineData("tests")]
    public void Class_IsInAFileWithTheSameName(string folder)
    {
        var classes = (
            from file in Directory.EnumerateFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories)
            from match in TopLevelClassPattern.Matches(File.ReadAllText(file))
            select (Name: match.Groups["name"].Value, File: Path.GetFileName(file))
        ).ToList();

        Assert.NotEmpty(classes);
        Assert.All(classes, found => Assert.StartsWith($"{found.Name}.", found.File, StringComparison.Ordinal));
    }
}
