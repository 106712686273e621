namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests the options of <c>chaos --url</c>, and the cases in which it must fail. <c>Deploy.Tests</c> injects faults.
/// </summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ChaosCommandTests(ClusterFixture fixture)
{
    [Fact]
    public async Task Chaos_WhenScansAreDeletedDuringAFault_ReportsThemAsLost()
    {
        var folder = Directory.CreateTempSubdirectory("actors-chaos-").FullName;
        var running = RunAsync(
            $"--url $URL --doors 2 --fault 'touch {folder}/begun; while [ -d {folder} ]; do sleep 0.1; done'"
        );
        while (!File.Exists($"{folder}/begun") && !running.IsCompleted)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        await fixture.Cluster.Postgres.ExecuteAsync("DELETE FROM tally_event WHERE campaign LIKE 'chaos-%'", "actors");
        Directory.Delete(folder, recursive: true);

        var (code, output) = await running;
        Assert.Matches("(?s)\nlost +[1-9].*\nFAILED$", output);
        Assert.Equal(1, code);
    }

    [Fact]
    public async Task Chaos_WithAHarmlessFault_Passes()
    {
        var (code, output) = await RunAsync("--url $URL --doors 2 --fault true");

        Assert.Matches("(?s)with 6 zones.*\nPASSED$", output);
        Assert.Equal(0, code);
    }

    [Theory]
    [InlineData(1, "The fault 'exit 3' ended with code 3.", "--url $URL --doors 1 --fault 'exit 3'")]
    [InlineData(1, "within 1 s (--timeout)", "--url $URL --doors 1 --timeout 1 --fault 'sleep 1000'")]
    [InlineData(1, ": 401 ", "--url $URL --fault true", "act_wrong")]
    [InlineData(2, "Set the variable ACTORS_TOKEN", "--url $URL --fault true", "")]
    [InlineData(2, "--url 'staging' is not an HTTP URL", "--url staging --fault true")]
    [InlineData(2, "--doors must be a whole number from 1 to 500.", "--url $URL --fault true --doors many")]
    [InlineData(2, "chaos --url has no option --round.", "--url $URL --fault true --round 2")]
    public async Task Chaos_WithInvalidArgumentsOrAFailingFaultCommand_ExitsWithTheReason(
        int expected,
        string message,
        string arguments,
        string token = ApiProcess.AdminToken
    )
    {
        var (code, output) = await RunAsync(arguments, token);

        Assert.Contains(message, output, StringComparison.Ordinal);
        Assert.Equal(expected, code);
    }

    private Task<(int Code, string Output)> RunAsync(string arguments, string token = ApiProcess.AdminToken) =>
        new Shell
        {
            Variables = { ["URL"] = fixture.Cluster.Apis[0].Process.BaseAddress.ToString(), ["ACTORS_TOKEN"] = token },
        }.TryRunAsync(
            $"dotnet '{Programs.GetAssemblyPath(Programs.Bench)}' chaos {arguments}",
            TestContext.Current.CancellationToken
        );
}
