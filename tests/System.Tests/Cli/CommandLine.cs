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

    public async Task<(int Code, string Output, string Errors)> RunAsync(
        string[] arguments,
        params (string Name, string Value)[] environment
    )
    {
        var start = new ProcessStartInfo("dotnet", [Programs.GetAssemblyPath(Programs.Api), .. arguments])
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

        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync(Cancellation);
        var errors = process.StandardError.ReadToEndAsync(Cancellation);
        try
        {
            // Do not wait forever. If the program failed to reject invalid arguments, it would start the API and never
            // exit.
            await process
                .WaitForExitAsync(Cancellation)
                .WaitAsync(TimeSpan.FromMinutes(2), TimeProvider.System, Cancellation);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }

        return (process.ExitCode, await output, await errors);
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
