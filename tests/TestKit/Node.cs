using System.Diagnostics;

namespace Actors.TestKit;

/// <summary>Runs Node.js scripts. The build installs the packages of <c>web/</c> and <c>tests/node/</c>.</summary>
public static class Node
{
    private static readonly UTF8Encoding s_utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Starts a script with its standard streams redirected.</summary>
    /// <param name="script">The path from the repository root.</param>
    public static Process Start(string script, params string[] arguments) =>
        Process.Start(
            new ProcessStartInfo("node", [Repository.PathOf(script), .. arguments])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                // Set UTF-8 explicitly, because the default on Windows is the console's code page.
                StandardInputEncoding = s_utf8,
                StandardOutputEncoding = s_utf8,
                StandardErrorEncoding = s_utf8,
            }
        )!;

    /// <summary>
    /// Runs a script until it exits. Returns its exit code, and its standard output followed by its standard error.
    /// </summary>
    /// <param name="script">The path from the repository root.</param>
    public static async Task<(int Code, string Output)> RunAsync(
        string script,
        string[] arguments,
        CancellationToken cancellationToken
    )
    {
        using var node = Start(script, arguments);
        await using var killing = cancellationToken.Register(() => node.Kill(entireProcessTree: true));
        var (output, errors) = await node.ReadAllTextAsync(cancellationToken);
        await node.WaitForExitAsync(cancellationToken);
        return (node.ExitCode, (output + errors).Trim());
    }
}
