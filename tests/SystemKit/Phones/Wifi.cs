using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>
/// An isolated local network: a bridge with one network namespace per phone. Each phone reaches the API process through
/// a relay on its own loopback address. Requires root and iproute2.
/// </summary>
public sealed class Wifi : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-wifi-").FullName;
    private readonly string _name = $"actors-{Guid.NewGuid():N}"[..19];
    private readonly List<string> _namespaces = [];
    private readonly List<Process> _relays = [];
    private readonly int _serverPort;

    private Wifi(int serverPort) => _serverPort = serverPort;

    public static async Task<Wifi> OpenAsync(Uri server)
    {
        Prerequisites.Require(Prerequisite.Network, Prerequisite.Root);
        var wifi = new Wifi(server.Port);
        wifi._namespaces.Add(wifi._name);
        await RunAsync(
            $"""
            ip netns add {wifi._name} || (echo "Network namespaces need root."; exit 1)
            ip -n {wifi._name} link add air up type bridge mcast_snooping 0
            ip -n {wifi._name} address add 192.168.77.1/24 dev air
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
            $"{_name}-{number}",
            _name,
            $"port{number}",
            Path.Combine(_folder, $"run{number}")
        );
        _namespaces.Add(host.Name);
        await RunAsync(
            $"""
            ip netns add {host.Name}
            ip -n {host.Name} link set lo up
            ip -n {_name} link add port{number} master air up type veth peer name wlan0 netns {host.Name}
            # an IPv6 address would come seconds later, and Chromium ends its requests when addresses change
            ip -n {host.Name} link set wlan0 addrgenmode none
            """
        );
        await host.JoinAsync(10 + number);
        await RelayAsync(from: host.Name, to: null, _serverPort);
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

        await RunAsync(string.Join('\n', _namespaces.Select(name => $"ip netns delete {name}")));
        Directory.Delete(_folder, recursive: true);
    }

    internal static Task<string> RunAsync(string commands) =>
        new Shell { Variables = { ["PATH"] = $"{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin" } }.RunAsync(
            commands,
            CancellationToken.None
        );

    /// <summary>
    /// Forwards a loopback port of one namespace to the same port in another. Null means the namespace of this process.
    /// </summary>
    internal async Task RelayAsync(string? from, string? to, int port)
    {
        var socket = Path.Combine(_folder, $"relay{_relays.Count}");
        Start(to, $"UNIX-LISTEN:{socket},fork", $"TCP:127.0.0.1:{port},nodelay");
        Start(from, $"TCP-LISTEN:{port},bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=64", $"UNIX-CONNECT:{socket}");
        await RunAsync(
            $"timeout 120 sh -c 'until [ -S {socket} ] && {Inside(from)} ss -Hltn sport = {port} | grep -q .; do sleep 0.05; done'"
        );

        static string Inside(string? name) => name is null ? "" : $"ip netns exec {name}";

        void Start(string? name, string listen, string connect) =>
            _relays.Add(Process.Start("sh", ["-c", $"exec {Inside(name)} socat {listen} {connect} >/dev/null 2>&1"]));
    }
}

/// <summary>A device on a <see cref="Wifi"/> network.</summary>
public sealed class WifiHost(Wifi wifi, string name, string bridge, string port, string script)
{
    /// <summary>The name of the device's network namespace.</summary>
    public string Name => name;

    /// <summary>Writes a script that runs a program on this device, and returns its path.</summary>
    public async Task<string> WrapAsync(string program)
    {
        // Write the script from another process. If this process had it open while forking a child, executing it could
        // fail with ETXTBSY.
        await Wifi.RunAsync(
            $"""printf '#!/bin/sh\nexec ip netns exec {name} {program} "$@"\n' >{script}; chmod +x {script}"""
        );
        return script;
    }

    /// <summary>Lets this process reach a loopback port of the device.</summary>
    public Task ExposeAsync(int loopbackPort) => wifi.RelayAsync(from: null, to: name, loopbackPort);

    /// <summary>Sets client isolation: the access point forwards nothing between two isolated devices.</summary>
    public Task IsolateAsync(bool isIsolated = true) =>
        Wifi.RunAsync($"bridge -n {bridge} link set dev {port} isolated {(isIsolated ? "on" : "off")}");

    /// <summary>Starts or stops dropping the device's packets. Its link stays up, so it does not notice.</summary>
    public Task SetOutOfReachAsync(bool isOut) =>
        Wifi.RunAsync($"ip -n {bridge} link set {port} {(isOut ? "nomaster" : "master air")}");

    /// <summary>Disconnects the device from the network and removes its address.</summary>
    public Task LeaveAsync() => Wifi.RunAsync($"ip -n {name} address flush wlan0; ip -n {name} link set wlan0 down");

    /// <summary>Connects the device to the network as 192.168.77.<paramref name="address"/>.</summary>
    public Task JoinAsync(int address) =>
        Wifi.RunAsync(
            $"""
            ip -n {name} link set wlan0 up
            ip -n {name} address add 192.168.77.{address}/24 dev wlan0
            ip -n {name} route add default via 192.168.77.1
            """
        );

    /// <summary>Returns the packets and bytes that the device has sent so far.</summary>
    public async Task<(long Packets, long Bytes)> ReadSentAsync()
    {
        var sent = JsonNode.Parse(await Wifi.RunAsync($"ip -n {name} -j -s link show wlan0"))![0]!["stats64"]!["tx"]!;
        return ((long)sent["packets"]!, (long)sent["bytes"]!);
    }

    /// <summary>Returns the IDs of the processes that run on the device.</summary>
    public async Task<IEnumerable<int>> ListProcessesAsync() =>
        (await Wifi.RunAsync($"ip netns pids {name}"))
            .Split('\n')
            .Select(id => int.Parse(id, CultureInfo.InvariantCulture));
}
