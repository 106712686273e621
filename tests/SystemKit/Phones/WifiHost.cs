namespace Actors.SystemKit;

/// <summary>A device on a <see cref="Wifi"/> network.</summary>
public sealed class WifiHost(Wifi wifi, string name, string bridge, string port, string script)
{
    /// <summary>The name of the device's network namespace.</summary>
    public string NamespaceName => name;

    /// <summary>Writes a script that runs a program on this device, and returns its path.</summary>
    public async Task<string> CreateLauncherAsync(string program)
    {
        // Let a shell write the script. If this process wrote it, a child process forked at that moment could inherit
        // the open file. Running the script would then fail with ETXTBSY ("text file busy").
        await Wifi.RunShellAsync(
            $"""printf '#!/bin/sh\nexec ip netns exec {name} {program} "$@"\n' >{script}; chmod +x {script}"""
        );
        return script;
    }

    /// <summary>Runs a command on this device, and returns its output.</summary>
    public Task<string> RunAsync(string command) => Wifi.RunShellAsync($"ip netns exec {name} {command}");

    /// <summary>Lets this process reach a loopback port of the device.</summary>
    public Task ExposePortAsync(int loopbackPort) => wifi.ForwardPortAsync(from: null, to: name, loopbackPort);

    /// <summary>
    /// Turns Wi-Fi client isolation on or off for this device. Two devices cannot reach each other if both are
    /// isolated.
    /// </summary>
    public Task IsolateAsync(bool isIsolated = true) =>
        Wifi.RunShellAsync($"bridge -n {bridge} link set dev {port} isolated {(isIsolated ? "on" : "off")}");

    /// <summary>
    /// Starts or stops dropping the device's packets. Its network interface stays up, so the device does not notice.
    /// </summary>
    public Task SetOutOfRangeAsync(bool isOutOfRange) =>
        Wifi.RunShellAsync($"ip -n {bridge} link set {port} {(isOutOfRange ? "nomaster" : "master air")}");

    /// <summary>Disconnects the device from the network and removes its address.</summary>
    public Task DisconnectAsync() =>
        Wifi.RunShellAsync($"ip -n {name} address flush wlan0; ip -n {name} link set wlan0 down");

    /// <summary>Connects the device to the network as 192.168.77.<paramref name="address"/>.</summary>
    public Task ConnectAsync(int address) =>
        Wifi.RunShellAsync(
            $"""
            ip -n {name} link set wlan0 up
            ip -n {name} address add 192.168.77.{address}/24 dev wlan0
            ip -n {name} route add default via 192.168.77.1
            """
        );

    /// <summary>Returns the packets and bytes that the device has sent so far.</summary>
    public async Task<(long Packets, long Bytes)> ReadSentTrafficAsync()
    {
        var sent = JsonNode.Parse(await Wifi.RunShellAsync($"ip -n {name} -j -s link show wlan0"))![0]!["stats64"]![
            "tx"
        ]!;
        return ((long)sent["packets"]!, (long)sent["bytes"]!);
    }

    /// <summary>Returns the IDs of the processes that run on the device.</summary>
    public async Task<IEnumerable<int>> ListProcessIdsAsync() =>
        (await Wifi.RunShellAsync($"ip netns pids {name}"))
            .Split('\n')
            .Select(id => int.Parse(id, CultureInfo.InvariantCulture));
}
