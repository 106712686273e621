namespace Actors.SystemTests.Documents;

/// <summary>Runs the tour on one process, as the README does.</summary>
public sealed class TourTests
{
    /// <summary>The last line of a tour that skipped nothing.</summary>
    public const string Success = "steps gave the right answers.";

    public static string Command => $"dotnet '{Programs.GetAssemblyPath(Programs.Tour)}'";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Tour_WithSettingsInTheEnvironment_IgnoresThemAndLeavesNothing()
    {
        var folder = Directory.CreateTempSubdirectory("actors-tour-test-");
        var shell = new Shell
        {
            Variables =
            {
                ["TMPDIR"] = folder.FullName,
                ["ConnectionStrings__Actors"] = "Host=127.0.0.1;Port=9;Database=real",
                ["http_proxy"] = "http://127.0.0.1:9",
                ["no_proxy"] = "",
            },
        };

        var output = await shell.RunAsync(Command, Cancellation);

        Assert.EndsWith(Success, output, StringComparison.Ordinal);
        var readme = new MarkdownFile("README.md").CommandBlocks.Single(block => block.Sections[^1] == "Take the tour");
        Assert.Null(readme.FindMissingOutput(output));
        Assert.Empty(folder.GetDirectories("actors-*"));
        Assert.Equal(
            "",
            await shell.RunAsync("find /proc/*/cwd -lname \"$TMPDIR/*\" 2>/dev/null || true", Cancellation)
        );
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Tour_TwiceOnAnInstallationWithTheDefaults_SaysThatItSkipsTheWebPush()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        var command = $"{Command} {api.BaseAddress} {ApiProcess.AdminToken}";

        await new Shell().RunAsync(command, Cancellation);
        var output = await new Shell().RunAsync(command, Cancellation);

        Assert.EndsWith($"{Success} Skipped: web push.", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tour_WhenAnAnswerIsWrong_Fails()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation, "--Permits:API_PREFIX=other");

        var (code, output) = await new Shell().TryRunAsync(
            $"{Command} {api.BaseAddress} {ApiProcess.AdminToken}",
            Cancellation
        );

        Assert.Equal(1, code);
        Assert.Matches("The tour failed. GET /api/20190501/monthly-reports/.* answered 404", output);
    }
}
