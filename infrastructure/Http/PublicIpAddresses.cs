using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Distinguishes public IP addresses from special-purpose ones (RFC 6890 and its successors).</summary>
internal static class PublicIpAddresses
{
    private static readonly IPNetwork[] s_specialPurposeNetworks =
    [
        .. new[]
        {
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/3",
            "100::/64",
            "2001::/23",
            "2001:db8::/32",
            "2002::/16",
            "3fff::/20",
            "5f00::/16",
            "fc00::/7",
            "fe80::/9",
            "ff00::/8",
        }.Select(IPNetwork.Parse),
    ];

    private static readonly IPNetwork s_globalUnicastIPv6 = IPNetwork.Parse("2000::/3");
    private static readonly IPNetwork s_nat64 = IPNetwork.Parse("64:ff9b::/96");

    public static bool IsPublic(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6)
        {
            return IsPublic(address.MapToIPv4());
        }

        if (s_nat64.Contains(address))
        {
            // The last four bytes of a NAT64 address are the real IPv4 destination.
            return IsPublic(new IPAddress(address.GetAddressBytes().AsSpan(12, 4)));
        }

        return (address.AddressFamily is AddressFamily.InterNetwork || s_globalUnicastIPv6.Contains(address))
            && !s_specialPurposeNetworks.Any(network => network.Contains(address));
    }
}
