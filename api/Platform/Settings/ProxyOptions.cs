using System.Net;
using System.Net.Sockets;

namespace Actors.Api.Settings;

/// <summary>The reverse proxies in front of the API process.</summary>
[PerProcess]
internal sealed class ProxyOptions : ISettings
{
    public static string Section => "Proxy";

    /// <summary>
    /// The IP addresses or networks (10.0.0.0/8) whose X-Forwarded headers are trusted. Default: none.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> Known { get; set; } = [];

    /// <summary>The trusted proxies as networks. A single address becomes a /32 or /128 network.</summary>
    public IEnumerable<IPNetwork> Networks => Known.Select(Parse).OfType<IPNetwork>();

    public IEnumerable<string> Validate() =>
        Known
            .Where(text => Parse(text) is null)
            .Select(text =>
                $"Proxy:Known has '{text}', which is not an IP address (10.0.0.7) or network (10.0.0.0/8)."
            );

    private static IPNetwork? Parse(string text)
    {
        if (IPAddress.TryParse(text, out var address))
        {
            return new IPNetwork(address, address.AddressFamily is AddressFamily.InterNetwork ? 32 : 128);
        }

        return IPNetwork.TryParse(text, out var network) ? network : null;
    }
}
