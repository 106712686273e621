using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>Runs commands in bash, as an operator would type them.</summary>
/// <param name="folder">The working directory; the repository by default.</param>
public sealed class Shell(string? folder = null)
{
    /// <summary>Environment variables that are set for each command.</summary>
    public IDictionary<string, string> Variables { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Runs commands and returns their standard output and standard error.</summary>
    /// <exception cref="InvalidOperationException">A command failed.</exception>
    public async Task<string> RunAsync(string commands, CancellationToken cancellationToken)
    {
        var (code, output) = await TryRunAsync(commands, cancellationToken);
        return code == 0
            ? output
            : throw new InvalidOperationException($"'{commands}' ended with code {code}:\n{output}");
    }

    /// <summary>
    /// Runs commands until one fails, and returns the exit code and output. If a command starts a background process,
    /// redirect that process's output. Otherwise this method waits for the process to exit.
    /// </summary>
    public async Task<(int Code, string Output)> TryRunAsync(string commands, CancellationToken cancellationToken)
    {
        Prerequisites.RequireLinux();
        var start = new ProcessStartInfo("bash", ["-eo", "pipefail", "-c", $"exec 2>&1 </dev/null\n{commands}"])
        {
            WorkingDirectory = folder ?? Repository.Root,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        foreach (var (name, value) in Variables)
        {
            start.Environment[name] = value;
        }

        using var process = Process.Start(start)!;
        await using var killing = cancellationToken.Register(() => process.Kill(entireProcessTree: true));
        var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        return (process.ExitCode, output.TrimEnd());
    }
}
