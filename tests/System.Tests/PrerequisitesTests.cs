namespace Actors.SystemTests;

public sealed class PrerequisitesTests
{
    /// <summary>
    /// Every prerequisite needs a row in tests/prerequisites.txt. Without one, it would count as installed everywhere.
    /// </summary>
    [Fact]
    public void PrerequisitesFile_ListsEveryPrerequisiteExceptRoot()
    {
        var listed = File.ReadLines(Repository.PathOf("tests/prerequisites.txt"))
            .Where(line => line.Length > 0 && !line.StartsWith('#'))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1])
            .Select(name => Enum.Parse<Prerequisite>(name, ignoreCase: true));

        Assert.Equal([Prerequisite.Root], Enum.GetValues<Prerequisite>().Except(listed));
    }

    /// <summary>
    /// Runs the Redis tests in a child process whose <c>PATH</c> contains no programs, so that Redis appears to be
    /// missing.
    /// </summary>
    [Theory]
    [InlineData("", 0, "Failed: 0, Skipped: 2")]
    [InlineData("true", 1, "Failed: 2, Skipped: 0")]
    public async Task Require_MissingPackage_SkipsLocallyAndFailsInCi(string ci, int exitCode, string totals)
    {
        var assembly = typeof(PrerequisitesTests).Assembly.Location;
        var testClass = typeof(Cluster.RedisClusterTests).FullName;

        var (code, output) = await new Shell().TryRunAsync(
            $"""dotnet=$(command -v dotnet); CI={ci} PATH=/nonexistent "$dotnet" '{assembly}' -noColor -class {testClass}""",
            TestContext.Current.CancellationToken
        );

        Assert.Contains(
            "This test needs the package redis-server. Run tests/install-prerequisites.sh full.",
            output,
            StringComparison.Ordinal
        );
        Assert.Contains(totals, output, StringComparison.Ordinal);
        Assert.Equal(exitCode, code);
    }
}
