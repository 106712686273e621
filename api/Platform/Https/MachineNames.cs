using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Actors.Api.Https;

/// <summary>The DNS names and IP addresses under which other devices can reach this machine.</summary>
internal sealed record MachineNames(IReadOnlyList<string> DnsNames, IReadOnlyList<IPAddress> Addresses)
{
    /// <summary>The subnets of the local networks that this machine is on. <see cref="DiscoverPrivate"/> sets them.</summary>
    public IReadOnlyList<IPNetwork> Subnets { get; init; } = [];

    /// <param name="publicUrl">
    /// Public:Url, never the console's address: a new name can replace the authority that all phones trust.
    /// </param>
    public static MachineNames Discover(HttpsOptions options, string? publicUrl)
    {
        var host = System.Net.Dns.GetHostName().ToLowerInvariant();
        var configured = options.Names.Concat(publicUrl is null ? [] : [new Uri(publicUrl).Host]).ToArray();
        string[] dns =
        [
            "localhost",
            host,
            host.Contains('.', StringComparison.Ordinal) ? host : $"{host}.local",
            .. configured,
        ];
        var addresses = configured
            .Select(name => IPAddress.TryParse(name, out var address) ? address : null)
            .OfType<IPAddress>();
        return new MachineNames(
            [
                .. dns.Where(name => Uri.CheckHostName(name) == UriHostNameType.Dns)
                    .Select(name => name.ToLowerInvariant())
                    .Distinct(StringComparer.Ordinal),
            ],
            [
                .. new[] { IPAddress.Loopback, IPAddress.IPv6Loopback }
                    .Concat(GetInterfaceAddresses().Select(unicast => unicast.Address))
                    .Concat(addresses)
                    .Distinct(),
            ]
        );
    }

    /// <summary>
    /// Returns only private IPv4 addresses, which every local CA permits. A host name or a public address can change
    /// with the network, and would then replace the CA that all phones trust.
    /// </summary>
    public static MachineNames DiscoverPrivate()
    {
        var interfaces = GetInterfaceAddresses()
            .Where(unicast =>
                unicast.Address.AddressFamily is AddressFamily.InterNetwork
                && !NameConstraints.IsPublic(unicast.Address)
            )
            .ToArray();
        var addresses = interfaces.Select(unicast => unicast.Address).Prepend(IPAddress.Loopback);

        // A CA whose constraints name no host at all would be trusted for every host name.
        return new MachineNames(["localhost"], [.. addresses.Distinct()])
        {
            // A VPN's address often has a subnet to itself, in which there can be no phone.
            Subnets =
            [
                .. interfaces
                    .Where(unicast => unicast.PrefixLength < 32)
                    .Select(unicast => new IPNetwork(unicast.Address, unicast.PrefixLength)),
            ],
        };
    }

    /// <summary>Addresses that a phone on the same network could open, IPv4 first.</summary>
    public IEnumerable<IPAddress> ReachableAddresses =>
        Addresses.Where(address => !IPAddress.IsLoopback(address)).OrderBy(address => address.AddressFamily);

    /// <summary>The first of <see cref="ReachableAddresses"/>, as the host of a URL.</summary>
    public string ReachableHost =>
        ReachableAddresses.FirstOrDefault() switch
        {
            null => "localhost",
            { AddressFamily: AddressFamily.InterNetworkV6 } address => $"[{address}]",
            var address => address.ToString(),
        };

    /// <summary>Returns the subnet of one of this machine's addresses, or null if it is on no local network.</summary>
    public IPNetwork? FindSubnet(IPAddress address) =>
        Subnets
            .Where(subnet => subnet.Contains(address))
            .OrderByDescending(subnet => subnet.PrefixLength)
            .Cast<IPNetwork?>()
            .FirstOrDefault();

    private static IEnumerable<UnicastIPAddressInformation> GetInterfaceAddresses() =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .Where(adapter => adapter.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown)
            .Select(adapter => adapter.GetIPProperties())
            // Adapters of containers and virtual machines usually have no gateway.
            .OrderBy(adapter => adapter.GatewayAddresses.Count == 0)
            .SelectMany(adapter => adapter.UnicastAddresses)
            // Link-local IPv6 addresses need a zone index, which browsers do not support.
            .Where(unicast =>
                unicast.Address
                    is { AddressFamily: AddressFamily.InterNetwork }
                        or { AddressFamily: AddressFamily.InterNetworkV6, IsIPv6LinkLocal: false }
            );
}
