namespace Actors.SystemKit;

/// <summary>An API node of a <see cref="ProcessCluster"/>. It keeps its address across restarts.</summary>
public sealed class ClusterApi : IAsyncDisposable
{
    private readonly string _connectionString;
    private readonly string[] _settings;
    private readonly List<ProcessExit> _exits = [];
    private ApiProcess? _process;

    internal ClusterApi(string connectionString, TcpRelay databaseRelay, string[] settings)
    {
        _connectionString = connectionString;
        DatabaseRelay = databaseRelay;
        _settings = settings;
    }

    /// <summary>The TCP proxy between this API process and the database.</summary>
    public TcpRelay DatabaseRelay { get; }

    /// <summary>The current process.</summary>
    public ApiProcess Process => _process ?? throw new InvalidOperationException("The API process was never started.");

    /// <summary>The exits that <see cref="RestartIfExitedAsync"/> has found.</summary>
    public IReadOnlyList<ProcessExit> Exits => _exits;

    /// <summary>Starts the process, or restarts it on the same port, and waits until it is ready.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        string[] arguments = ["--ConnectionStrings:Actors", _connectionString, .. _settings];
        if (_process is null)
        {
            _process = await ApiProcess.StartAsync(cancellationToken, arguments);
        }
        else
        {
            await _process.RestartAsync(cancellationToken, arguments);
        }
    }

    /// <summary>Restarts the process if it has exited, as a service manager would, and records the exit.</summary>
    public async Task RestartIfExitedAsync(CancellationToken cancellationToken)
    {
        if (Process.HasExited)
        {
            _exits.Add(ProcessExit.Create("exited", Process.Output));
            await StartAsync(cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is { } process)
        {
            await process.DisposeAsync();
        }

        DatabaseRelay.Dispose();
    }
}
