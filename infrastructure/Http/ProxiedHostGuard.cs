using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Decides whether an untrusted host may be passed to the proxy.</summary>
/// <remarks>
/// The proxy resolves the name again and may pick any address, so all of them must be public. On many networks only the
/// proxy can resolve public names, so a name that is unknown here is allowed unless it looks internal. The proxy may
/// still resolve such a name to an internal address, so the operator must make it refuse those.
/// </remarks>
internal sealed class ProxiedHostGuard(INetwork network)
{
    private const int MaxRememberedHosts = 1_000;

    /// <summary>A resolver without internet access may never answer for a public name.</summary>
    private static readonly TimeSpan s_lookupTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Spares a broadcast one lookup per device.</summary>
    private static readonly TimeSpan s_rememberFor = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, long> _allowedAt = new(StringComparer.Ordinal);

    public async ValueTask<bool> IsAllowedAsync(string host, CancellationToken cancellationToken)
    {
        if (_allowedAt.TryGetValue(host, out var since) && TimeProvider.System.GetElapsedTime(since) < s_rememberFor)
        {
            return true;
        }

        var addresses = await ResolveAsync(host, cancellationToken);
        var isAllowed = addresses.Length > 0 ? addresses.All(PublicIpAddresses.IsPublic) : !LooksInternal(host);
        if (!isAllowed)
        {
            return false;
        }

        if (_allowedAt.Count >= MaxRememberedHosts)
        {
            _allowedAt.Clear();
        }

        _allowedAt[host] = TimeProvider.System.GetTimestamp();
        return true;
    }

    /// <summary>Recognises single labels and private top-level domains (RFC 6762, appendix G, and RFC 8375).</summary>
    private static bool LooksInternal(string host)
    {
        var labels = host.TrimEnd('.').Split('.');
        return labels.Length == 1
            || labels[^1] is "internal" or "intranet" or "private" or "corp" or "home" or "lan"
            || labels[^1] is "local" or "localdomain" or "arpa";
    }

    private async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(host.TrimEnd('.'), out var literal))
        {
            return [literal];
        }

        try
        {
            return await network.ResolveAsync(host, cancellationToken).WaitAsync(s_lookupTimeout, cancellationToken);
        }
        catch (Exception exception) when (exception is SocketException or TimeoutException)
        {
            return [];
        }
    }
}
