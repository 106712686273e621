using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>Runs commands by bash, as an operator types them.</summary>
/// <param name="folder">The working directory; the repository by default.</param>
public sealed class Shell(string? folder = null)
{
    /// <summary>Added to the environment of each command.</summary>
    public IDictionary<string, string> Variables { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Returns what the commands printed, errors included.</summary>
    /// <exception cref="InvalidOperationException">One of them failed.</exception>
    public async Task<string> RunAsync(string commands, CancellationToken cancellationToken)
    {
        var (code, output) = await TryAsync(commands, cancellationToken);
        return code == 0
            ? output
            : throw new InvalidOperationException($"'{commands}' ended with code {code}:\n{output}");
    }

    /// <summary>Stops at the first command that fails. What is left running in the background must write elsewhere.</summary>
    public async Task<(int Code, string Output)> TryAsync(string commands, CancellationToken cancellationToken)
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
