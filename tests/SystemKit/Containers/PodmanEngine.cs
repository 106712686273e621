namespace Actors.SystemKit;

/// <summary>Starts and stops Podman as a Docker engine that needs no image registry. It needs root.</summary>
public static class PodmanEngine
{
    private const string ScriptPath = "tests/Deploy.Tests/Containers/engine.sh";

    /// <summary>Copies the repository into an empty folder, and starts the engine.</summary>
    /// <param name="shell">Receives the environment variables with which <c>docker</c> uses this engine.</param>
    public static async Task StartAsync(string repositoryCopyPath, Shell shell, CancellationToken cancellationToken)
    {
        await new Shell().RunAsync(
            $"git ls-files -zco --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -xC '{repositoryCopyPath}'",
            cancellationToken
        );
        var variables = await new Shell().RunAsync($"{ScriptPath} start", cancellationToken);
        foreach (var variable in variables.Split('\n').Select(line => line.Split('=', 2)))
        {
            shell.Variables[variable[0]] = variable[1];
        }
    }

    /// <summary>Removes all containers and volumes. Their logs stay in <c>artifacts/containers/logs</c>.</summary>
    public static Task StopAsync() => new Shell().RunAsync($"{ScriptPath} stop", CancellationToken.None);
}
