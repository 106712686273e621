namespace Actors.Deploy.Tests.Containers;

/// <summary>
/// Runs <see cref="PodmanEngine"/> as the Docker engine for a test. Commands run in a temporary copy of the
/// repository, which they may change.
/// </summary>
public sealed class ContainerEngine : IAsyncLifetime
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);
    private static readonly Prerequisite[] s_prerequisites =
    [
        Prerequisite.Root,
        Prerequisite.Podman,
        Prerequisite.Debootstrap,
        Prerequisite.Kubernetes,
        Prerequisite.Shell,
    ];

    private readonly Shell _shell;

    public ContainerEngine() => _shell = new Shell(RepositoryCopyPath);

    public string RepositoryCopyPath { get; } = Directory.CreateTempSubdirectory("actors-containers-").FullName;

    /// <summary>A shell in the repository copy, in which <c>docker</c> uses this engine.</summary>
    public Shell Shell
    {
        get
        {
            Prerequisites.Require(s_prerequisites);
            return _shell;
        }
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task RetryUntilSuccessAsync(string description, Func<Task<bool>> condition)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(startedAt) < s_timeout,
                $"Timed out waiting for: {description}"
            );
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Cancellation);
        }
    }

    public async ValueTask InitializeAsync()
    {
        if (Prerequisites.AreMet(s_prerequisites))
        {
            await PodmanEngine.StartAsync(RepositoryCopyPath, _shell, Cancellation);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Prerequisites.AreMet(s_prerequisites))
        {
            await PodmanEngine.StopAsync();
        }

        Directory.Delete(RepositoryCopyPath, recursive: true);
    }

    public Document OpenGuide(string name)
    {
        Prerequisites.Require(s_prerequisites);
        // One block builds all images, which takes a quarter of an hour on two cores without a cache.
        var document = new Document(name, RepositoryCopyPath) { BlockTimeout = TimeSpan.FromMinutes(30) };
        foreach (var variable in Shell.Variables)
        {
            document.Variables.Add(variable);
        }

        return document;
    }

    public Task<string> RunAsync(string commands) => Shell.RunAsync(commands, Cancellation);

    /// <summary>Retries commands until they succeed.</summary>
    public Task RetryUntilSuccessAsync(string commands) =>
        RetryUntilSuccessAsync(commands, async () => (await Shell.TryRunAsync(commands, Cancellation)).Code == 0);

    /// <summary>Runs <c>docker container inspect</c> and returns one line per container.</summary>
    public async Task<string[]> InspectAsync(string containers, string format) =>
        (await RunAsync($"docker container inspect --format '{format}' {containers}")).Split('\n');
}
