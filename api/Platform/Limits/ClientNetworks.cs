using System.Net;
using System.Net.Sockets;

namespace Actors.Api.Limits;

/// <summary>
/// Groups IP addresses for limits. One IPv6 client can control a /64, a /56 or a whole /48 (RFC 6177).
/// </summary>
public static class ClientNetworks
{
    private const int SitePrefixLength = 48;
    private const int SubscriberPrefixLength = 56;
    private const int LinkPrefixLength = 64;

    /// <summary>Each wider network may make this many times the attempts of the next narrower one.</summary>
    private const int WiderNetworkFactor = 4;

    /// <summary>Returns the keys of a client's /48, /56 and /64 networks, or only its IPv4 address.</summary>
    public static ImmutableArray<string> List(IPAddress? address) =>
        IsIPv6(address)
            ? [GetSiteKey(address), GetSubscriberKey(address), GetKey(address, LinkPrefixLength)]
            : [GetSiteKey(address)];

    /// <summary>Returns the key of the widest network that one client can control. Use it for every quota.</summary>
    public static string GetSiteKey(IPAddress? address) => GetKey(address, SitePrefixLength);

    /// <summary>Returns the key of one subscriber's network, which is a /56 or an IPv4 address.</summary>
    public static string GetSubscriberKey(IPAddress? address) => GetKey(address, SubscriberPrefixLength);

    /// <summary>Returns each network's limit, given the limit of the narrowest.</summary>
    /// <param name="keys">The keys of nested networks, widest first.</param>
    public static IEnumerable<(string Key, int Limit)> GetLimits(ImmutableArray<string> keys, int limit)
    {
        foreach (var key in keys.Reverse())
        {
            yield return (key, limit);
            limit = int.CreateSaturating((long)limit * WiderNetworkFactor);
        }
    }

    private static bool IsIPv6(IPAddress? address) =>
        address is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false };

    private static string GetKey(IPAddress? address, int prefixLength)
    {
        if (address is null)
        {
            return "unknown";
        }

        if (!IsIPv6(address))
        {
            return address.MapToIPv4().ToString();
        }

        var bytes = address.GetAddressBytes();
        bytes.AsSpan(prefixLength / 8).Clear();
        return $"{new IPAddress(bytes)}/{prefixLength}";
    }
}
