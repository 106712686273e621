using System.Net;
using System.Net.Sockets;

namespace Actors.Api.Settings;

/// <summary>The initial administrator credential.</summary>
internal sealed class AdminOptions : ISettings
{
    private const int MinTokenLength = 16;

    /// <summary>
    /// The minimum number of distinct differences between adjacent characters. It rejects repeated words and sequences
    /// such as "abcd" or "aaaa". About one in 400 random 16-digit hexadecimal tokens also fails.
    /// </summary>
    private const int MinDistinctDifferences = 9;

    public static string Section => "Admin";

    /// <summary>
    /// The initial admin token. Default: a token that is generated at first start and kept in the data folder.
    /// </summary>
    public string? Token { get; set; }

    public IEnumerable<string> Validate()
    {
        if (Token is null)
        {
            yield break;
        }

        if (
            Token.Length < MinTokenLength
            || !Token.All(c => char.IsAsciiLetterOrDigit(c) || "-._~+/=".Contains(c, StringComparison.Ordinal))
        )
        {
            yield return $"Admin:Token must have at least {MinTokenLength} characters "
                + "and contain only letters, digits and -._~+/=.";
        }
        else if (Token.Zip(Token.Skip(1), (one, next) => next - one).Distinct().Count() < MinDistinctDifferences)
        {
            yield return "Admin:Token can be guessed. Use a random token, such as the output of openssl rand -hex 24.";
        }
    }
}

/// <summary>The settings of the audit log.</summary>
internal sealed class AuditOptions : ISettings
{
    public static string Section => "Audit";

    /// <summary>How long audit events are retained. Default: 180 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(180);
}

/// <summary>The settings for cross-origin requests to the API.</summary>
internal sealed class CorsOptions : ISettings
{
    public static string Section => "Cors";

    /// <summary>The allowed origins, such as https://portal.example.org. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Origins { get; set; } = [];

    public IEnumerable<string> Validate() =>
        Origins
            .Where(text =>
                !Uri.TryCreate(text, UriKind.Absolute, out var uri)
                || uri.Scheme is not ("http" or "https")
                || !string.Equals(uri.GetLeftPart(UriPartial.Authority), text, StringComparison.OrdinalIgnoreCase)
            )
            .Select(text =>
                $"Cors:Origins has '{text}', which is not a valid origin. Use a scheme, a host and an optional port, "
                + "without a trailing slash, such as https://portal.example.org."
            );
}

/// <summary>HTTPS with certificates from a local certificate authority, for phones on the local network.</summary>
internal sealed class HttpsOptions : ISettings
{
    public const int DefaultPort = 5443;

    public static string Section => "Https";

    /// <summary>
    /// Whether to generate the certificates and serve HTTPS. <c>--https</c> is a shortcut. Default: false.
    /// </summary>
    public bool Enabled { get; set; }

    /// <summary>The HTTPS port, unless <c>--urls</c> specifies one. Default: 5443.</summary>
    [Range(0, 65535, ErrorMessage = "{0} must be a port, {1} to {2}")]
    public int Port { get; set; } = DefaultPort;

    /// <summary>Additional host names and IP addresses to include in the certificate. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Names { get; set; } = [];

    public IEnumerable<string> Validate() =>
        Names
            .Where(name => Uri.CheckHostName(name) is UriHostNameType.Unknown or UriHostNameType.Basic)
            .Select(name => $"Https:Names has '{name}', which is not a valid host name or IP address.");
}

/// <summary>The request size and rate limits that apply to each client.</summary>
internal sealed class LimitsOptions : ISettings
{
    public static string Section => "Limits";

    /// <summary>The maximum request body size in bytes, unless a route sets its own. Default: 4 MiB.</summary>
    [Range(1024, 1 << 30, ErrorMessage = "{0} must be {1} to {2} bytes")]
    public int BodyBytes { get; set; } = 4 << 20;

    /// <summary>
    /// The number of wrong guesses within ten minutes after which an IP address is rate limited. Default: 30.
    /// </summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Misses { get; set; } = 30;
}

/// <summary>The reverse proxies in front of the API process.</summary>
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
