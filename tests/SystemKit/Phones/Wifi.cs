using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>
/// A simulated Wi-Fi network: a Linux bridge with one network namespace per phone. Inside each namespace, a loopback
/// port is forwarded to the API process. Requires root and iproute2.
/// </summary>
public sealed class Wifi : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-wifi-").FullName;
    private readonly string _bridgeNamespace = $"actors-{Guid.NewGuid():N}"[..19];
    private readonly List<string> _namespaces = [];
    private readonly List<Process> _relays = [];
    private readonly int _apiPort;

    private Wifi(int serverPort) => _apiPort = serverPort;

    public static async Task<Wifi> OpenAsync(Uri server)
    {
        Prerequisites.Require(Prerequisite.Network, Prerequisite.Root);
        var wifi = new Wifi(server.Port);
        wifi._namespaces.Add(wifi._bridgeNamespace);
        await RunShellAsync(
            $"""
            ip netns add {wifi._bridgeNamespace} || (echo "Network namespaces need root."; exit 1)
            ip -n {wifi._bridgeNamespace} link add air up type bridge mcast_snooping 0
            ip -n {wifi._bridgeNamespace} address add 192.168.77.1/24 dev air
            """
        );
        return wifi;
    }

    /// <summary>Adds a device to the network.</summary>
    public async Task<WifiHost> AddHostAsync()
    {
        var number = _namespaces.Count;
        var host = new WifiHost(
            this,
            $"{_bridgeNamespace}-{number}",
            _bridgeNamespace,
            $"port{number}",
            Path.Combine(_folder, $"run{number}")
        );
        _namespaces.Add(host.NamespaceName);
        await RunShellAsync(
            $"""
            ip netns add {host.NamespaceName}
            ip -n {host.NamespaceName} link set lo up
            ip -n {_bridgeNamespace} link add port{number} master air up type veth peer name wlan0 netns {host.NamespaceName}
            # an IPv6 address would come seconds later, and Chromium ends its requests when addresses change
            ip -n {host.NamespaceName} link set wlan0 addrgenmode none
            """
        );
        await host.ConnectAsync(10 + number);
        await ForwardPortAsync(from: host.NamespaceName, to: null, _apiPort);
        return host;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var relay in _relays)
        {
            relay.Kill(entireProcessTree: true);
            await relay.WaitForExitAsync();
            relay.Dispose();
        }

        await RunShellAsync(string.Join('\n', _namespaces.Select(name => $"ip netns delete {name}")));
        Directory.Delete(_folder, recursive: true);
    }

    internal static Task<string> RunShellAsync(string commands) =>
        new Shell { Variables = { ["PATH"] = $"{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin" } }.RunAsync(
            commands,
            CancellationToken.None
        );

    /// <summary>
    /// Forwards a loopback port from one network namespace to the same port in another. Pass null for the namespace of
    /// the test process.
    /// </summary>
    internal async Task ForwardPortAsync(string? from, string? to, int port)
    {
        var socket = Path.Combine(_folder, $"relay{_relays.Count}");
        Start(to, $"UNIX-LISTEN:{socket},fork", $"TCP:127.0.0.1:{port},nodelay");
        Start(from, $"TCP-LISTEN:{port},bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=64", $"UNIX-CONNECT:{socket}");
        await RunShellAsync(
            $"timeout 120 sh -c 'until [ -S {socket} ] && {Inside(from)} ss -Hltn sport = {port} | grep -q .; do sleep 0.05; done'"
        );

        static string Inside(string? name) => name is null ? "" : $"ip netns exec {name}";

        void Start(string? name, string listen, string connect) =>
            _relays.Add(Process.Start("sh", ["-c", $"exec {Inside(name)} socat {listen} {connect} >/dev/null 2>&1"]));
    }
}
