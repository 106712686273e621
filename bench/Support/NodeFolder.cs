namespace Actors.Bench.Support;

/// <summary>A folder of this project with a program for node, the baseline of something.</summary>
internal sealed class NodeFolder
{
    private readonly string _path;

    private NodeFolder(string path) => _path = path;

    /// <summary>Installs what the program needs, unless that was done.</summary>
    /// <param name="parts">The folder, seen from that of the benchmarks.</param>
    public static async Task<NodeFolder> PrepareAsync(params string[] parts)
    {
        var folder = new NodeFolder(Path.Combine([Repository.Root, "bench", .. parts]));
        if (!Directory.Exists(Path.Combine(folder._path, "node_modules")))
        {
            using var npm = folder.Run("npm", pipes: false, "ci", "--no-progress", "--loglevel=error");
            await npm.WaitForExitAsync();
            if (npm.ExitCode != 0)
            {
                throw new InvalidOperationException($"npm ci failed in {folder._path}");
            }
        }

        return folder;
    }

    /// <summary>Starts node there.</summary>
    public Process Start(params string[] arguments) => Run("node", pipes: true, arguments);

    private Process Run(string program, bool pipes, params string[] arguments) =>
        Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                WorkingDirectory = _path,
                UseShellExecute = false,
                RedirectStandardInput = pipes,
                RedirectStandardOutput = pipes,
            }
        )!;
}
