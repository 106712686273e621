using System.Diagnostics;
using Npgsql;

namespace Actors.SystemKit;

/// <summary>
/// A dedicated PostgreSQL server in a temporary folder, on a free loopback port, with fsync on. A watchdog process
/// stops the server and deletes the folder when this object is disposed or the test process exits.
/// </summary>
public sealed class PostgresServer : IAsyncDisposable
{
    private static readonly Lock s_lock = new();
    private static Task<PostgresServer>? s_shared;

    private readonly string _folder = Directory.CreateTempSubdirectory("actors-postgres-").FullName;
    private readonly string _options;
    private int _port = LoopbackPorts.Allocate();
    private int _databaseCount;
    private Process? _watchdog;

    private PostgresServer(string options) => _options = options;

    public IPEndPoint Endpoint => new(IPAddress.Loopback, _port);

    private string DataPath => Path.Combine(_folder, "data");

    /// <summary>Returns the server that all tests in this process share. Tests must not stop or restart it.</summary>
    public static Task<PostgresServer> GetSharedAsync()
    {
        lock (s_lock)
        {
            return s_shared ??= StartAsync();
        }
    }

    /// <summary>Creates and starts a server.</summary>
    /// <param name="options">Additional server options, such as <c>-c synchronous_commit=off</c>.</param>
    public static async Task<PostgresServer> StartAsync(string options = "")
    {
        Prerequisites.Require(Prerequisite.PostgreSql);
        var server = new PostgresServer(options);
        await server.InitializeDataFolderAsync();
        await server.StartAgainAsync();
        return server;
    }

    /// <summary>Returns the connection string of a database on this server.</summary>
    public string GetConnectionString(string database) =>
        $"Host=127.0.0.1;Port={_port};Username=actors;Database={database};Timeout=120;Command Timeout=120";

    /// <summary>Creates an empty database and returns its connection string.</summary>
    public async Task<string> CreateDatabaseAsync(string? name = null)
    {
        name ??= $"db{Interlocked.Increment(ref _databaseCount)}";
        await ExecuteAsync($"CREATE DATABASE \"{name}\"");
        return GetConnectionString(name);
    }

    /// <summary>Runs a SQL statement on an unpooled connection.</summary>
    public async Task ExecuteAsync(string sql, string database = "postgres")
    {
        await using var connection = new NpgsqlConnection(GetConnectionString(database) + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>
    /// Stops the server. The mode <c>fast</c> shuts down cleanly, and <c>immediate</c> simulates a crash.
    /// </summary>
    public Task StopAsync(string mode = "fast") =>
        RunAsync(PostgresPrograms.Find("pg_ctl"), "stop", "-D", DataPath, "-m", mode, "-w");

    /// <summary>Restarts the stopped server with the same folder and port.</summary>
    public Task StartAgainAsync() =>
        RunAsync(
            PostgresPrograms.Find("pg_ctl"),
            "start",
            "-D",
            DataPath,
            "-w",
            "-t",
            "60",
            "-l",
            Path.Combine(_folder, "log"),
            "-o",
            $"-c listen_addresses=127.0.0.1 -c port={_port} -c unix_socket_directories={_folder} "
                + $"-c max_connections=200 -c shared_buffers=128MB {_options}"
        );

    /// <summary>Creates and starts an asynchronous streaming replica of this server.</summary>
    public async Task<PostgresServer> StartReplicaAsync()
    {
        var replica = new PostgresServer(_options);
        await replica.StartWatchdogAsync();
        await replica.RunAsync(
            PostgresPrograms.Find("pg_basebackup"),
            $"--dbname=host=127.0.0.1 port={_port} user=actors",
            $"--pgdata={replica.DataPath}",
            "--write-recovery-conf",
            "--checkpoint=fast",
            "--no-sync"
        );
        await replica.StartAgainAsync();
        return replica;
    }

    /// <summary>Crashes the primary, and promotes this replica at the primary's address.</summary>
    public async Task TakeOverFromAsync(PostgresServer primary)
    {
        await primary.StopAsync("immediate");
        if (File.Exists(Path.Combine(DataPath, "postmaster.pid")))
        {
            await StopAsync();
        }

        _port = primary._port;
        await StartAgainAsync();
        await PromoteAsync();
    }

    /// <summary>Makes this replica a primary.</summary>
    public Task PromoteAsync() => RunAsync(PostgresPrograms.Find("pg_ctl"), "promote", "-D", DataPath, "-w");

    /// <summary>Takes a file system backup of the stopped server.</summary>
    public Task BackUpAsync() => RunAsync("cp", "-a", DataPath, Path.Combine(_folder, "backup"));

    /// <summary>Replaces the stopped server's files with the backup.</summary>
    public async Task RestoreAsync()
    {
        await RunAsync("rm", "-rf", DataPath);
        await RunAsync("mv", Path.Combine(_folder, "backup"), DataPath);
    }

    public async ValueTask DisposeAsync()
    {
        if (_watchdog is { } watchdog)
        {
            _watchdog = null;
            watchdog.StandardInput.Close();
            await watchdog.WaitForExitAsync();
            watchdog.Dispose();
        }
    }

    private async Task StartWatchdogAsync()
    {
        if (Environment.IsPrivilegedProcess)
        {
            // initdb and postgres refuse to run as root.
            await RunAsCurrentUserAsync("chown", ServerUserName, _folder);
        }

        // The watchdog stops PostgreSQL and deletes its folder when the watchdog's standard input closes. That happens
        // even if the test process is killed. setsid protects the watchdog from signals sent to the test's process
        // group.
        var start = CreateStartInfo(
            "sh",
            [
                "-c",
                "cat >/dev/null; \"$0\" stop -D \"$1/data\" -m immediate -w >/dev/null 2>&1; rm -rf \"$1\"",
                PostgresPrograms.Find("pg_ctl"),
                _folder,
            ]
        );
        var watchdogStart = new ProcessStartInfo("setsid", ["--wait", start.FileName, .. start.ArgumentList])
        {
            WorkingDirectory = _folder,
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        _watchdog = Process.Start(watchdogStart)!;
    }

    private async Task InitializeDataFolderAsync()
    {
        await StartWatchdogAsync();
        await RunAsync(
            PostgresPrograms.Find("initdb"),
            "-D",
            DataPath,
            "-U",
            "actors",
            "-A",
            "trust",
            "-E",
            "UTF8",
            "--locale=C",
            "--no-instructions",
            "--no-sync"
        );
    }

    private static string ServerUserName =>
        File.ReadLines("/etc/passwd").Any(line => line.StartsWith("postgres:", StringComparison.Ordinal))
            ? "postgres"
            : "nobody";

    private Task RunAsync(string program, params string[] arguments) => RunAsync(CreateStartInfo(program, arguments));

    private Task RunAsCurrentUserAsync(string program, params string[] arguments) =>
        RunAsync(new ProcessStartInfo(program, arguments));

    private ProcessStartInfo CreateStartInfo(string program, string[] arguments) =>
        Environment.IsPrivilegedProcess
            ? new ProcessStartInfo("runuser", ["-u", ServerUserName, "--", program, .. arguments])
            {
                WorkingDirectory = _folder,
            }
            : new ProcessStartInfo(program, arguments) { WorkingDirectory = _folder };

    private async Task RunAsync(ProcessStartInfo start)
    {
        // Send the output to a file, not a pipe. The PostgreSQL server would inherit the pipe from pg_ctl and keep it
        // open, so reading it would never end.
        var output = Path.Combine(_folder, "output");
        var shell = new ProcessStartInfo(
            "sh",
            [
                "-c",
                "out=$1; shift; exec \"$@\" >>\"$out\" 2>&1 </dev/null",
                "sh",
                output,
                start.FileName,
                .. start.ArgumentList,
            ]
        )
        {
            WorkingDirectory = _folder,
        };
        using var process = Process.Start(shell)!;
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
        {
            var log = Path.Combine(_folder, "log");
            var outputText = await File.ReadAllTextAsync(output);
            var logText = File.Exists(log) ? await File.ReadAllTextAsync(log) : "";
            throw new InvalidOperationException(
                $"{start.FileName} {string.Join(' ', start.ArgumentList)} failed:\n{outputText}\n{logText}"
            );
        }
    }
}
