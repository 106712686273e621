namespace Actors.Web.Tests;

/// <summary>
/// Reports the unit tests in <c>web/tests/unit</c> to <c>dotnet test</c>. To run only some of them, use
/// <c>npm test -- NAME</c> in <c>web/</c>.
/// </summary>
public sealed class VitestTests
{
    private static Task<VitestRun>? s_sharedVitestRun;

    // No lock is needed, because xUnit runs the tests of one class sequentially.
    private static Task<VitestRun> SharedVitestRun => s_sharedVitestRun ??= VitestRun.RunAsync();

    public static async Task<IEnumerable<TheoryDataRow<string, string>>> GetResultsAsync()
    {
        var run = await SharedVitestRun;
        return run.Results.Select(result => new TheoryDataRow<string, string>(result.Status, result.Failure)
        {
            TestDisplayName = result.Name,
            Label = "",
        });
    }

    // Without DisableDiscoveryEnumeration, listing the tests or running other tests would start vitest.
    [Theory]
    [MemberData(nameof(GetResultsAsync), DisableDiscoveryEnumeration = true)]
    public void WebTest_WhenRun_Passes(string status, string failure)
    {
        Assert.SkipWhen(status is "skipped" or "todo", $"Vitest reports this test as '{status}'.");
        Assert.True(status is "passed", $"Vitest reports this test as '{status}'. {failure}");
    }

    /// <summary>
    /// Detects failures outside any test: a crash, an unhandled error or a test file that does not load.
    /// </summary>
    [Fact]
    public async Task Vitest_WholeSuite_RunsTestsAndExitsWithoutError()
    {
        var run = await SharedVitestRun;

        Assert.True(run.ExitCode == 0, $"Vitest exited with code {run.ExitCode}. {run.Output}");
        Assert.True(run.Results.Any(result => result.Status is "passed"), $"Vitest ran no test. {run.Output}");
    }
}
