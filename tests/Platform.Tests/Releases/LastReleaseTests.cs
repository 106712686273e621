namespace Actors.Platform.Tests.Releases;

/// <summary>
/// Checks that this build can read what the last release stored, which the <c>last-release.txt</c> files describe.
/// docs/contribute/release.md explains when to update them.
/// </summary>
public sealed class LastReleaseTests
{
    private const string FileName = "last-release.txt";

    [Fact]
    public void StoredFormats_OfTheLastRelease_AreStillReadable()
    {
        foreach (
            var module in StoredFormats
                .DescribeCurrentBuild()
                .GroupBy(line => StoredFormats.FindModule(line.Key), StringComparer.Ordinal)
        )
        {
            var folder = Directory.CreateDirectory(Repository.PathOf($"artifacts/stored-formats/{module.Key}"));
            File.WriteAllLines(
                Path.Combine(folder.FullName, FileName),
                module.Select(line => $"{line.Key} = {line.Value}")
            );
        }

        var released = Directory
            .EnumerateFiles(Repository.PathOf("tests/Platform.Tests/Releases"), FileName, SearchOption.AllDirectories)
            .SelectMany(File.ReadLines)
            .Select(line => line.Split(" = ", 2))
            .ToDictionary(line => line[0], line => line[1]);

        var breaks = StoredFormats.FindBreakingChanges(new(released, StringComparer.Ordinal)).ToList();

        Assert.Contains("stored campaign", released);
        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Theory]
    [InlineData("reminder attendee renamed", "renamed", "is gone")]
    [InlineData("stored campaign", """{"Title":"Fair","Keys":[]}""", "loses $.Title")]
    [InlineData("enum Actors.Printing.PrintState Queued", "99", "was '99'")]
    public void FindBreakingChanges_IncompatibleRelease_ReportsTheChange(string key, string old, string expected)
    {
        var released = StoredFormats.DescribeCurrentBuild();
        released[key] = old;

        Assert.Contains(expected, Assert.Single(StoredFormats.FindBreakingChanges(released)), StringComparison.Ordinal);
    }
}
