namespace Actors.Grains.Tests.Releases;

/// <summary>
/// Checks compatibility with the interfaces and stored state of the last release, recorded in <c>last-release.txt</c>.
/// CONTRIBUTING.md explains when to update that file.
/// </summary>
public sealed class LastReleaseTests
{
    [Fact]
    public void Contracts_OfTheLastRelease_AreStillCompatible()
    {
        File.WriteAllLines(
            Repository.PathOf("artifacts/contracts.txt"),
            CompatibilityContracts.DescribeCurrentBuild().Select(line => $"{line.Key} = {line.Value}")
        );
        var released = File.ReadLines(Repository.PathOf("tests/Grains.Tests/Releases/last-release.txt"))
            .Select(line => line.Split(" = ", 2))
            .ToDictionary(line => line[0], line => line[1]);

        var breaks = CompatibilityContracts.FindBreakingChanges(new(released, StringComparer.Ordinal)).ToList();

        Assert.Contains("stored campaign", released);
        Assert.True(breaks.Count == 0, string.Join('\n', breaks));
    }

    [Theory]
    [InlineData("call actors.printing.file shred", "() Task", "is gone")]
    [InlineData("call actors.printing.file take", "(Guid) Task", "was '(Guid) Task'")]
    [InlineData("call actors.printing.file take", null, "raise the interface's [Version]")]
    [InlineData("member actors.printing.reserve #1", "Source: String!", "is 'Name: String!'")]
    [InlineData("member actors.printing.reserve #4", null, "make it nullable")]
    [InlineData("stored campaign", """{"Title":"Fair","Keys":[]}""", "loses $.Title")]
    [InlineData("enum Actors.Tallying.TallyEventType Seen", "99", "was '99'")]
    [InlineData("script schema/postgres/001-orleans.sql", "0", "was '0'")]
    public void FindBreakingChanges_IncompatibleRelease_ReportsTheChange(string key, string? old, string expected)
    {
        var released = CompatibilityContracts.DescribeCurrentBuild();
        released.Remove(key);
        if (old is not null)
        {
            released[key] = old;
        }

        Assert.Contains(
            expected,
            Assert.Single(CompatibilityContracts.FindBreakingChanges(released)),
            StringComparison.Ordinal
        );
    }
}
