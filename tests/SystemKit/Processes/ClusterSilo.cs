namespace Actors.SystemKit;

/// <summary>A silo node of a <see cref="ProcessCluster"/>. It keeps its name and address across restarts.</summary>
public sealed class ClusterSilo : IAsyncDisposable
{
    /// <summary>
    /// The IP address that the silo advertises to other nodes. Its TCP proxies listen on this address and forward to
    /// the silo's real ports on <see cref="IPAddress.Loopback"/>.
    /// </summary>
    private static readonly IPAddress s_advertisedAddress = IPAddress.Parse("127.0.0.2");

    private readonly IPEndPoint _siloEndpoint = new(IPAddress.Loopback, LoopbackPorts.Allocate());
    private readonly IPEndPoint _gatewayEndpoint = new(IPAddress.Loopback, LoopbackPorts.Allocate());
    private readonly string _connectionString;
    private readonly string[] _settings;
    private readonly SupervisedSilo _silo;

    /// <param name="database">
    /// The connection string. Its host and port are those of <paramref name="databaseRelay"/>.
    /// </param>
    /// <param name="databaseRelay">The TCP proxy between this silo and the database.</param>
    /// <param name="settings">Additional command-line arguments.</param>
    internal ClusterSilo(string database, TcpRelay databaseRelay, string[] settings)
    {
        DatabaseRelay = databaseRelay;
        _settings = settings;
        _silo = new SupervisedSilo(StartProcessAsync);
        SiloPortRelay = TcpRelay.Start(_siloEndpoint, new IPEndPoint(s_advertisedAddress, _siloEndpoint.Port));
        GatewayRelay = TcpRelay.Start(_gatewayEndpoint, new IPEndPoint(s_advertisedAddress, _gatewayEndpoint.Port));
        _connectionString = $"{database};Application Name={Name}";
    }

    /// <summary>The silo's name, which is the endpoint that other silos connect to.</summary>
    public string Name => SiloPortRelay.Endpoint.ToString();

    /// <summary>The process's command-line arguments.</summary>
    public string[] Arguments =>
        [
            "--Cluster:Endpoint",
            Name,
            "--Cluster:Listen",
            string.Create(CultureInfo.InvariantCulture, $"{_siloEndpoint}"),
            "--Cluster:Gateway",
            string.Create(CultureInfo.InvariantCulture, $"{_gatewayEndpoint.Port}"),
            .. _settings,
        ];

    /// <summary>The silo and gateway endpoints that the process really listens on, behind the TCP proxies.</summary>
    public IPEndPoint[] ListenEndpoints => [_siloEndpoint, _gatewayEndpoint];

    /// <summary>The TCP proxy through which other silos reach this silo.</summary>
    public TcpRelay SiloPortRelay { get; }

    /// <summary>The TCP proxy through which API processes reach this silo.</summary>
    public TcpRelay GatewayRelay { get; }

    /// <summary>The TCP proxy between this silo and the database.</summary>
    public TcpRelay DatabaseRelay { get; }

    /// <summary>The output of the current and all earlier processes.</summary>
    public string Output => _silo.Output;

    /// <summary>The current process.</summary>
    public SiloProcess Process => _silo.Process;

    /// <summary>Starts a process, replacing the current one, and waits until it has joined the cluster.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => _silo.StartAsync(cancellationToken);

    /// <inheritdoc cref="SupervisedSilo.CrashCount"/>
    public int CrashCount => _silo.CrashCount;

    /// <inheritdoc cref="SupervisedSilo.Exits"/>
    public IReadOnlyCollection<ProcessExit> Exits => _silo.Exits;

    /// <inheritdoc cref="SupervisedSilo.WaitUntilRunningAsync"/>
    public Task<SiloProcess> WaitUntilRunningAsync(CancellationToken cancellationToken) =>
        _silo.WaitUntilRunningAsync(cancellationToken);

    /// <inheritdoc cref="SupervisedSilo.StartWithRetriesAsync"/>
    public Task StartWithRetriesAsync(CancellationToken cancellationToken) =>
        _silo.StartWithRetriesAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _silo.DisposeAsync();

        SiloPortRelay.Dispose();
        GatewayRelay.Dispose();
        DatabaseRelay.Dispose();
    }

    private Task<SiloProcess> StartProcessAsync(CancellationToken cancellationToken) =>
        SiloProcess.StartAsync(_connectionString, cancellationToken, Arguments);
}
