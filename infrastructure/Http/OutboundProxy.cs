using System.Net;

namespace Actors.Http;

/// <summary>Chooses the proxy for a URL, from the settings or else from the standard environment variables.</summary>
/// <remarks>
/// Unlike <see cref="HttpClient.DefaultProxy"/>, it bypasses this machine and whole networks. Credentials are kept out
/// of the proxy's URL, which exception messages quote.
/// </remarks>
internal sealed class OutboundProxy : IWebProxy, ICredentials
{
    private const int DefaultSocksPort = 1080;

    private readonly Dictionary<string, Uri> _addressesByScheme = new(StringComparer.Ordinal);
    private readonly Dictionary<Uri, NetworkCredential?> _credentials = [];
    private readonly ProxyBypassRule[] _bypass;

    public OutboundProxy(OutboundOptions options, Func<string, string?> getVariable)
    {
        Credentials = this;
        foreach (var scheme in (string[])[Uri.UriSchemeHttp, Uri.UriSchemeHttps])
        {
            var text = string.IsNullOrWhiteSpace(options.Proxy)
                ? FindVariable($"{scheme}_proxy", "all_proxy")
                : options.Proxy;

            // The variables are shared with other programs, so one that is not understood is no error.
            if (text is not null && Parse(text) is ({ } url, var credential))
            {
                var address = new Uri(url, "/");
                _addressesByScheme[scheme] = address;
                _credentials[address] = credential ?? _credentials.GetValueOrDefault(address);
            }
        }

        var entries = options.Bypass.Count > 0 ? options.Bypass : FindVariable("no_proxy")?.Split(',', ' ');
        _bypass = [.. (entries ?? []).Select(ProxyBypassRule.Parse).OfType<ProxyBypassRule>()];

        string? FindVariable(params string[] names) =>
            names
                .SelectMany(name => (string[])[name, name.ToUpperInvariant()])
                .Select(getVariable)
                .FirstOrDefault(value => !string.IsNullOrWhiteSpace(value));
    }

    public ICredentials? Credentials { get; set; }

    /// <summary>Refuses a path, which suggests a PAC file. In a variable it is ignored, as curl does.</summary>
    public static bool IsValidSetting(string text) => Parse(text).Url is { PathAndQuery: "/" };

    public Uri? GetProxy(Uri destination) =>
        OutgoingUrlRules.IsLocal(destination) || _bypass.Any(rule => rule.Matches(destination))
            ? null
            : _addressesByScheme.GetValueOrDefault(destination.Scheme);

    public bool IsBypassed(Uri host) => GetProxy(host) is null;

    public NetworkCredential? GetCredential(Uri uri, string authType) => _credentials.GetValueOrDefault(uri);

    /// <summary>Splits the text by hand, because passwords often contain an unescaped <c>@</c> or <c>/</c>.</summary>
    private static (Uri? Url, NetworkCredential? Credential) Parse(string text)
    {
        var parts = text.Trim().Split("://", 2);
        // The runtime always lets a SOCKS5 proxy resolve names, which curl calls socks5h.
        var scheme =
            parts.Length == 2 ? parts[0].Replace("socks5h", "socks5", StringComparison.OrdinalIgnoreCase) : "http";
        var authority = parts[^1];
        var atSign = authority.LastIndexOf('@');
        if (
            !Uri.TryCreate($"{scheme}://{authority[(atSign + 1)..]}", UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https" or "socks4" or "socks4a" or "socks5", Host: not "", Port: not 0 }
        )
        {
            return default;
        }

        return (
            url.Port > 0 ? url : new UriBuilder(url) { Port = DefaultSocksPort }.Uri,
            atSign > 0 ? ParseCredential(authority[..atSign]) : null
        );
    }

    private static NetworkCredential ParseCredential(string text)
    {
        var account = Array.ConvertAll(text.Split(':', 2), Uri.UnescapeDataString);
        var password = account.ElementAtOrDefault(1);
        return account[0].Split('\\', 2) is [var domain, var user]
            ? new(user, password, domain)
            : new(account[0], password);
    }
}
