using System.Net.Sockets;

namespace Actors.Browser.Tests.Faults;

/// <summary>The installation of one cell of the <see cref="FaultTable"/>, behind a network that can fail.</summary>
/// <remarks>The API runs in the test process, except when the cell needs a PostgreSQL server to stop.</remarks>
public sealed class FaultSite : IAsyncDisposable
{
    private readonly string[] _settings;
    private ApiServer? _api;
    private ProcessCluster? _cluster;
    private TcpListener? _badGateway;

    private FaultSite(string[] settings) => _settings = [$"--Public:Url={Address}", .. settings];

    /// <summary>The address for browsers, which passes through <see cref="Network"/>. Links have it too.</summary>
    public Uri Address { get; } = new($"http://127.0.0.1:{LoopbackPorts.Allocate()}");

    /// <summary>The API's own address, which network faults do not affect.</summary>
    public Uri DirectAddress => _api?.BaseAddress ?? _cluster!.Apis[0].Process.BaseAddress;

    public TcpRelay Network { get; private set; } = null!;

    /// <summary>The API's clock. It has no effect in a cell of <see cref="Fault.DatabaseStopped"/>.</summary>
    internal ServerClock Clock { get; } = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<FaultSite> StartAsync(Fault fault, string[] settings)
    {
        var site = new FaultSite(settings);
        if (fault == Fault.DatabaseStopped)
        {
            site._cluster = await ProcessCluster.StartAsync(silos: 1, apis: 1, Cancellation, site._settings);
        }
        else
        {
            site._api = await TestApi.StartAsync(site.Clock, site._settings);
        }

        site.Network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, site.DirectAddress.Port), site.Address.Port);
        return site;
    }

    /// <summary>Creates a client for <see cref="DirectAddress"/> that sends the admin token, or no token.</summary>
    public HttpClient CreateClient(bool admin = true) =>
        _api?.CreateClient(admin) ?? _cluster!.Apis[0].Process.CreateClient(admin);

    /// <summary>Causes a fault of the network, of Actors or of the database.</summary>
    public async Task BreakAsync(Fault fault)
    {
        switch (fault)
        {
            case Fault.NetworkSilent:
                Network.PauseTraffic();
                break;
            case Fault.NetworkRefused:
                Network.RefuseConnections();
                break;
            case Fault.ActorsStopped:
                await _api!.StopAsync();
                _badGateway = new TcpListener(IPAddress.Loopback, DirectAddress.Port);
                _badGateway.Start();
                _ = AnswerBadGatewayAsync(_badGateway);
                break;
            case Fault.DatabaseStopped:
                await _cluster!.Postgres.StopAsync();
                break;
            default:
                throw new NotSupportedException($"The page must cause the fault {fault} itself.");
        }
    }

    public async Task RepairAsync(Fault fault)
    {
        switch (fault)
        {
            case Fault.NetworkSilent or Fault.NetworkRefused:
                Network.RestoreTraffic();
                break;
            case Fault.ActorsStopped:
                _badGateway!.Dispose();
                await _api!.RestartAsync(_settings);
                break;
            case Fault.DatabaseStopped:
                await _cluster!.Postgres.StartAgainAsync();
                await _cluster.WaitUntilHealthyAsync(Cancellation);
                await Eventually.TrueAsync(async () => await Record.ExceptionAsync(IssueTicketAsync) is null);
                break;
            default:
                throw new NotSupportedException($"The page must repair the fault {fault} itself.");
        }
    }

    public async ValueTask DisposeAsync()
    {
        _badGateway?.Dispose();
        Network.Dispose();
        if (_api is not null)
        {
            await _api.DisposeAsync();
        }

        if (_cluster is not null)
        {
            await _cluster.DisposeAsync();
        }
    }

    /// <summary>Writes through each of the silo's pools, whose first write after a restart fails.</summary>
    private async Task IssueTicketAsync()
    {
        using var campaign = await CampaignClient.CreateAsync(CreateClient(), "recovery", Cancellation);
        await campaign.AddCertificateAsync("Edsger Dijkstra", Cancellation);
    }

    /// <summary>Answers as Caddy and nginx do while the API process is not listening.</summary>
    private static async Task AnswerBadGatewayAsync(TcpListener listener)
    {
        try
        {
            while (true)
            {
                _ = AnswerBadGatewayAsync(await listener.AcceptSocketAsync());
            }
        }
        catch (Exception exception) when (exception is ObjectDisposedException or SocketException)
        {
            // The fault is over.
        }
    }

    private static async Task AnswerBadGatewayAsync(Socket accepted)
    {
        var response = "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray();
        var request = new byte[64 << 10];
        using var client = accepted;
        try
        {
            await client.ReceiveAsync(request);
            await client.SendAsync(response);
            client.Shutdown(SocketShutdown.Send);
            while (await client.ReceiveAsync(request) > 0)
            {
                // Closing a socket with unread data would reset the connection, and discard the response.
            }
        }
        catch (SocketException)
        {
            // The browser has given up.
        }
    }
}
