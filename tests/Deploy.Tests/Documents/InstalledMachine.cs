using System.Diagnostics;

namespace Actors.Deploy.Tests.Documents;

/// <summary>
/// A temporary systemd container, started by machine.sh, in which the Debian package is installed.
/// </summary>
/// <remarks>The release is built once, unless ACTORS_RELEASE names a folder that already has one.</remarks>
public class InstalledMachine : IAsyncLifetime
{
    public const string WaitUntilReadyCommand =
        "curl -fs --retry 90 --retry-delay 1 --retry-all-errors localhost:5080/readyz "
        + "|| { journalctl -n 20 -u 'actors*'; false; }";

    /// <summary>The packages that the host must have. The container uses the host's <c>/usr</c>.</summary>
    private static readonly Prerequisite[] s_prerequisites =
    [
        Prerequisite.Root,
        Prerequisite.Nspawn,
        Prerequisite.Shell,
        Prerequisite.PostgreSql,
        Prerequisite.Converter,
        Prerequisite.LibreOffice,
        Prerequisite.Cups,
    ];

    private static Task? s_releaseBuild;
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-machine-");
    private Process? _container;
    private string? _initProcessId;
    private string _adminToken = "";

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Wraps a shell command so that it is retried for up to 90 seconds. On timeout, the systemd journal is printed.
    /// </summary>
    public static string BuildRetryCommand(string command) =>
        $"SECONDS=0; until {command}; do [ $SECONDS -lt 90 ] || {{ journalctl -n 20; false; }}; sleep 0.5; done";

    public async ValueTask InitializeAsync()
    {
        if (!Prerequisites.AreMet(s_prerequisites))
        {
            return;
        }

        var release = Environment.GetEnvironmentVariable("ACTORS_RELEASE");
        if (string.IsNullOrEmpty(release))
        {
            release = "artifacts/release";
            s_releaseBuild ??= new Shell().RunAsync("deploy/release.sh linux-x64", Cancellation);
            await s_releaseBuild;
        }

        var boot =
            "exec unshare --mount tests/Deploy.Tests/Documents/machine.sh "
            + "\"$0\" \"$PWD\" \"$(node -p process.execPath)\" \"$1\"";
        _container = Process.Start(
            new ProcessStartInfo("bash", ["-c", boot, _folder.FullName, Path.GetFullPath(release, Repository.Root)])
            {
                WorkingDirectory = Repository.Root,
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        _initProcessId = await _container.StandardOutput.ReadLineAsync(Cancellation)
            ?? throw new InvalidOperationException(
                $"The container did not boot:\n{await _container.StandardError.ReadToEndAsync(Cancellation)}"
            );

        await InstallAsync();
    }

    /// <summary>
    /// Opens a document whose commands run as root in the container's release folder. The TOKEN variable holds an admin
    /// token.
    /// </summary>
    public Document OpenGuide(string name) =>
        new(name) { BashCommand = GetContainerShellCommand("--all"), Variables = { ["TOKEN"] = _adminToken } };

    /// <summary>Runs apt-get in the container, using the host's network.</summary>
    public Task InstallPackagesAsync(string packages) =>
        new Shell().RunAsync(
            $"{GetContainerShellCommand("--mount --pid --ipc --uts --cgroup")} "
                + $"-c 'apt-get update -qq; apt-get install -qq --no-install-recommends {packages}'",
            Cancellation
        );

    /// <summary>
    /// Starts a program of the host that the container reaches as localhost. The caller must kill it.
    /// </summary>
    public Process StartInItsNetwork(params string[] command)
    {
        Prerequisites.Require(s_prerequisites);
        return Process.Start("nsenter", ["--target", _initProcessId!, "--net", .. command]);
    }

    public async ValueTask DisposeAsync()
    {
        if (_container is not null)
        {
            _container.StandardInput.Close();
            await _container.WaitForExitAsync(CancellationToken.None);
            _container.Dispose();
        }

        _folder.Delete();
        GC.SuppressFinalize(this);
    }

    /// <summary>Runs once, after the container has booted.</summary>
    protected virtual async Task InstallAsync()
    {
        await using var guide = OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync("apt-get install -y ./actors_*_amd64.deb", Cancellation);
        await CreateAdminTokenAsync(guide);
    }

    protected async Task CreateAdminTokenAsync(Document guide) =>
        _adminToken = await guide.RunCommandsAsync("actors token create --name tests --scope admin", Cancellation);

    // The shell runs without CAP_SYS_TIME. Otherwise a command in the container could change the host's clock.
    private string GetContainerShellCommand(string namespaces)
    {
        Prerequisites.Require(s_prerequisites);
        return $"nsenter --target {_initProcessId} {namespaces} setpriv --bounding-set -sys_time "
            + "env -i -C /release HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "
            + "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin bash";
    }
}
