using System.Diagnostics;

namespace Actors.SystemTests.Cli;

/// <summary>Runs the built API program with command-line arguments, in a temporary working directory.</summary>
internal sealed class CommandLine : IDisposable
{
    public CommandLine()
    {
        Prerequisites.Require();
        Folder = Directory.CreateTempSubdirectory("actors-program-").FullName;
    }

    public string Folder { get; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task<(int Code, string Output, string Errors)> RunAsync(
        string[] arguments,
        params (string Name, string Value)[] environment
    ) => RunProgramAsync("dotnet", [Programs.GetAssemblyPath(Programs.Api), .. arguments], environment);

    /// <summary>Runs a shell script in which <c>$ACTORS</c> is the path of the program's assembly.</summary>
    public Task<(int Code, string Output, string Errors)> RunScriptAsync(string script) =>
        RunProgramAsync("bash", ["-c", script], [("ACTORS", Programs.GetAssemblyPath(Programs.Api))]);

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private async Task<(int Code, string Output, string Errors)> RunProgramAsync(
        string program,
        string[] arguments,
        (string Name, string Value)[] environment
    )
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = Folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        // If the program failed to reject invalid arguments, it would start the API and never exit.
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(Poll.Timeout);
        var run = await Process.RunAndCaptureTextAsync(start, timeout.Token);
        return (run.ExitStatus.ExitCode, run.StandardOutput, run.StandardError);
    }
}
