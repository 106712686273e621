namespace Actors.Bench.Support;

/// <summary>A folder with a Node.js program that a benchmark runs for comparison.</summary>
internal sealed class NodeFolder
{
    private readonly string _path;

    private NodeFolder(string path) => _path = path;

    /// <summary>Installs the program's npm packages if they are missing.</summary>
    /// <param name="parts">The path segments of the folder, relative to <c>bench</c>.</param>
    public static async Task<NodeFolder> PrepareAsync(params string[] parts)
    {
        var folder = new NodeFolder(Path.Combine([Repository.Root, "bench", .. parts]));
        if (!Directory.Exists(Path.Combine(folder._path, "node_modules")))
        {
            using var npm = folder.StartProcess("npm", pipes: false, "ci", "--no-progress", "--loglevel=error");
            await npm.WaitForExitAsync();
            if (npm.ExitCode != 0)
            {
                throw new InvalidOperationException($"npm ci failed in {folder._path}");
            }
        }

        return folder;
    }

    /// <summary>Starts Node.js in the folder.</summary>
    public Process StartNode(params string[] arguments) => StartProcess("node", pipes: true, arguments);

    private Process StartProcess(string program, bool pipes, params string[] arguments) =>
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
