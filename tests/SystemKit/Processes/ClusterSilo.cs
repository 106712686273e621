namespace Actors.SystemKit;

/// <summary>A silo's place in a cluster of processes: its name and address stay, whatever becomes of the process.</summary>
public sealed class ClusterSilo : IAsyncDisposable
{
    /// <summary>Where others dial, through relays to the same ports of <see cref="IPAddress.Loopback"/>.</summary>
    private static readonly IPAddress s_dialed = IPAddress.Parse("127.0.0.2");

    private readonly IPEndPoint _listen = new(IPAddress.Loopback, LoopbackPorts.Next());
    private readonly IPEndPoint _gateway = new(IPAddress.Loopback, LoopbackPorts.Next());
    private readonly string _database;
    private readonly string[] _settings;
    private readonly SupervisedSilo _silo;

    /// <param name="database">How the process reaches the database, through its own relay.</param>
    /// <param name="databaseRelay">That relay.</param>
    /// <param name="settings">What else the process is given.</param>
    internal ClusterSilo(string database, TcpRelay databaseRelay, string[] settings)
    {
        (_database, Database, _settings) = (database, databaseRelay, settings);
        _silo = new SupervisedSilo(StartProcessAsync);
        Network = TcpRelay.Start(_listen, new IPEndPoint(s_dialed, _listen.Port));
        Gateway = TcpRelay.Start(_gateway, new IPEndPoint(s_dialed, _gateway.Port));
    }

    /// <summary>Its name, which is the address that other silos dial.</summary>
    public string Name => Network.Endpoint.ToString();

    /// <summary>What its process is started with.</summary>
    public string[] Arguments =>
        [
            "--Cluster:Endpoint",
            Name,
            "--Cluster:Listen",
            string.Create(CultureInfo.InvariantCulture, $"{_listen}"),
            "--Cluster:Gateway",
            string.Create(CultureInfo.InvariantCulture, $"{_gateway.Port}"),
            .. _settings,
        ];

    /// <summary>Where it really listens: for silos, and for servers.</summary>
    public IPEndPoint[] Listens => [_listen, _gateway];

    /// <summary>The way of other silos to it.</summary>
    public TcpRelay Network { get; }

    /// <summary>The way of servers to it.</summary>
    public TcpRelay Gateway { get; }

    /// <summary>Its way to the database.</summary>
    public TcpRelay Database { get; }

    /// <summary>What all its processes have printed.</summary>
    public string Output => _silo.Output;

    /// <summary>The process of the moment.</summary>
    public SiloProcess Process => _silo.Process;

    /// <summary>Starts a process in this place, in the stead of the one that was there; returns once it holds grains.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => _silo.StartAsync(cancellationToken);

    /// <inheritdoc cref="SupervisedSilo.Crashes"/>
    public int Crashes => _silo.Crashes;

    /// <inheritdoc cref="SupervisedSilo.StartWithRetriesAsync"/>
    public Task StartWithRetriesAsync(CancellationToken cancellationToken) =>
        _silo.StartWithRetriesAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _silo.DisposeAsync();

        Network.Dispose();
        Gateway.Dispose();
        Database.Dispose();
    }

    private Task<SiloProcess> StartProcessAsync(CancellationToken cancellationToken) =>
        SiloProcess.StartAsync(_database, cancellationToken, Arguments);
}
