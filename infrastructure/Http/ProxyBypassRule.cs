using System.Net;

namespace Actors.Http;

/// <summary>One entry of a bypass list, as in NO_PROXY. A part that is null matches every URL.</summary>
/// <param name="Host">An IP address, or a domain that includes its subdomains.</param>
/// <param name="Network">Matches only URLs that contain an IP address. Names are not resolved.</param>
internal sealed record ProxyBypassRule(string? Host = null, int? Port = null, IPNetwork? Network = null)
{
    /// <summary>Returns null if the entry is invalid.</summary>
    public static ProxyBypassRule? Parse(string entry)
    {
        if (entry is "*")
        {
            return new();
        }

        if (entry.Contains('/', StringComparison.Ordinal))
        {
            return IPNetwork.TryParse(entry, out var network) ? new(Network: network) : null;
        }

        var isBareIPv6 = !entry.StartsWith('[') && Uri.CheckHostName(entry) is UriHostNameType.IPv6;
        var authority = isBareIPv6 ? $"[{entry}]" : entry.TrimStart('*', '.');
        // This scheme has no default port, so that ":80" and ":443" are kept.
        return Uri.TryCreate($"tcp://{authority}", UriKind.Absolute, out var uri) && uri.Host.Length > 0
            ? new(uri.IdnHost.TrimEnd('.'), uri.IsDefaultPort ? null : uri.Port)
            : null;
    }

    public bool Matches(Uri url)
    {
        var host = url.IdnHost.TrimEnd('.');
        if (Network is { } network)
        {
            return IPAddress.TryParse(host, out var address) && network.Contains(address);
        }

        return (Port is null || Port == url.Port)
            && (Host is null || $".{host}".EndsWith($".{Host}", StringComparison.OrdinalIgnoreCase));
    }
}
