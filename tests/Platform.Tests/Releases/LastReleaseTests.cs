namespace Actors.Platform.Tests.Releases;

/// <summary>
/// Checks that this build can read what the last release stored, which <c>last-release.txt</c> describes.
/// CONTRIBUTING.md explains when to update that file.
/// </summary>
public sealed class LastReleaseTests
{
    [Fact]
    public void StoredFormats_OfTheLastRelease_AreStillReadable()
    {
        File.WriteAllLines(
            Repository.PathOf("artifacts/stored-formats.txt"),
            StoredFormats.DescribeCurrentBuild().Select(line => $"{line.Key} = {line.Value}")
        );
        var released = File.ReadLines(Repository.PathOf("tests/Platform.Tests/Releases/last-release.txt"))
            .Select(line => line.Split(" = ", 2))
            .ToDictionary(line => line[0], line => line[1]);

        var breaks = StoredFormats.FindBreakingChanges(new(released, StringComparer.Ordinal)).ToList();

        Assert.Contains("stored campaign", released);
        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Theory]
    [InlineData("reminder MeetingGrain renamed", "renamed", "is gone")]
    [InlineData("stored campaign", """{"Title":"Fair","Keys":[]}""", "loses $.Title")]
    [InlineData("enum Actors.Printing.PrintState Queued", "99", "was '99'")]
    public void FindBreakingChanges_IncompatibleRelease_ReportsTheChange(string key, string old, string expected)
    {
        var released = StoredFormats.DescribeCurrentBuild();
        released[key] = old;

        Assert.Contains(expected, Assert.Single(StoredFormats.FindBreakingChanges(released)), StringComparison.Ordinal);
    }
}
