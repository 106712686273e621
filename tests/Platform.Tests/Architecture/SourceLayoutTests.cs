using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that a class can be found by its name, and that a folder can be surveyed.</summary>
public sealed partial class SourceLayoutTests
{
    private const int MaxFilesPerFolder = 30;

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

    [Theory]
    [InlineData("infrastructure")]
    [InlineData("grain-interfaces")]
    [InlineData("grains")]
    [InlineData("silo")]
    [InlineData("api")]
    public void Folder_HasFewEnoughFilesToSurvey(string layer)
    {
        var folders = Directory
            .EnumerateFiles(Repository.PathOf(layer), "*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) is ".cs" or ".razor")
            .CountBy(file => Path.GetDirectoryName(file)!)
            .ToList();

        Assert.NotEmpty(folders);
        Assert.DoesNotContain(folders, folder => folder.Value > MaxFilesPerFolder);
    }
}
