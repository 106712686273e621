using System.Formats.Tar;
using System.IO.Compression;
using Actors.SystemTests.Cli;
using Npgsql;

namespace Actors.SystemTests.Privacy;

/// <summary>An installation of real processes, whose files, database, output and backups a test can search.</summary>
/// <param name="database">The PostgreSQL connection string, or null for the embedded database.</param>
internal sealed class InspectedInstallation(MarkerScenario scenario, string? database) : IAsyncDisposable
{
    private readonly CommandLine _commandLine = new();
    private readonly List<SiloProcess> _silos = [];

    /// <summary>A silo that restarts at the same address replaces its killed predecessor at once.</summary>
    private readonly string[] _siloAddress =
    [
        $"--Cluster:Endpoint=127.0.0.1:{LoopbackPorts.Allocate()}",
        $"--Cluster:Gateway={LoopbackPorts.Allocate()}",
    ];
    private ApiProcess? _api;

    public ApiProcess Api => _api ?? throw new InvalidOperationException("The installation was never started.");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] DatabaseSettings => database is null ? [] : [$"--ConnectionStrings:Actors={database}"];

    public async Task StartAsync()
    {
        if (database is not null)
        {
            string[] siloSettings = [.. _siloAddress, .. scenario.SiloSettings];
            _silos.Add(await SiloProcess.StartAsync(database, Cancellation, siloSettings));
        }

        string[] settings = [.. DatabaseSettings, .. scenario.ApiSettings];
        if (_api is null)
        {
            _api = await ApiProcess.StartAsync(Cancellation, settings);
        }
        else
        {
            await _api.RestartAsync(Cancellation, settings);
        }
    }

    /// <summary>Kills every process with SIGKILL.</summary>
    public Task KillAsync() => Task.WhenAll(_silos.Select(silo => silo.KillAsync()).Append(Api.KillAsync()));

    /// <summary>Makes a backup, and returns what it contains.</summary>
    public async Task<StoredData> BackUpAsync(string file)
    {
        await RunCommandAsync("backup", file);
        var path = Path.Combine(_commandLine.Folder, file);
        var folder = Directory.CreateDirectory($"{path}.unpacked").FullName;
        await using (var archive = new GZipStream(File.OpenRead(path), CompressionMode.Decompress))
        {
            await TarFile.ExtractToDirectoryAsync(archive, folder, overwriteFiles: false, Cancellation);
        }

        return await StoredData.ReadDataFolderAsync(folder);
    }

    public Task RestoreAsync(string file) => RunCommandAsync("restore", file, "--replace");

    /// <summary>Reads the tables and the API process's whole data folder.</summary>
    public async Task<StoredData> ReadAsync()
    {
        if (database is null)
        {
            return await StoredData.ReadDataFolderAsync(Api.DataPath);
        }

        var data = new StoredData();
        await using var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await data.AddTablesAsync(connection, "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'");
        await data.AddFilesAsync(Api.DataPath);
        return data;
    }

    /// <summary>Also reads the output of all processes so far and, on PostgreSQL, a dump.</summary>
    public async Task<StoredData> ReadEverythingAsync()
    {
        var data = await ReadAsync();
        data.Add("output of the API", Api.Output);
        data.Add("output of the silos", string.Concat(_silos.Select(silo => silo.Output)));
        if (database is not null)
        {
            var server = new NpgsqlConnectionStringBuilder(database);
            var url = $"postgresql://{server.Username}@{server.Host}:{server.Port}/{server.Database}";
            data.Add("dump", await new Shell().RunAsync($"'{PostgresPrograms.Find("pg_dump")}' {url}", Cancellation));
        }

        return data;
    }

    public async ValueTask DisposeAsync()
    {
        if (_api is not null)
        {
            await _api.DisposeAsync();
        }

        foreach (var silo in _silos)
        {
            await silo.DisposeAsync();
        }

        _commandLine.Dispose();
    }

    private async Task RunCommandAsync(params string[] arguments)
    {
        string[] all = [.. arguments, $"--Data:Path={Api.DataPath}", .. DatabaseSettings];
        var (code, _, errors) = await _commandLine.RunAsync(all);
        Assert.True(code == 0, errors);
    }
}
