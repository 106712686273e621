using System.Net;
using System.Net.Sockets;

namespace Actors.Api.Settings;

/// <summary>The first way in.</summary>
internal sealed class AdminOptions : ISettings
{
    private const int MinTokenLength = 16;

    /// <summary>Sixteen random hexadecimal digits have fewer in one case of 400; a word twice, a row of letters or of equal ones always has.</summary>
    private const int LeastSteps = 9;

    public static string Section => "Admin";

    /// <summary>The first admin token. Default: one is made at the first start and kept in the data folder.</summary>
    public string? Token { get; set; }

    public IEnumerable<string> Problems()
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
            yield return $"Admin:Token must have at least {MinTokenLength} characters, of letters, digits and -._~+/= only.";
        }
        else if (Token.Zip(Token.Skip(1), (one, next) => next - one).Distinct().Count() < LeastSteps)
        {
            yield return "Admin:Token can be guessed: take a random one, such as openssl rand -hex 24 prints.";
        }
    }
}

/// <summary>The security log.</summary>
internal sealed class AuditOptions : ISettings
{
    public static string Section => "Audit";

    /// <summary>How long it is kept. Default: 180 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(180);
}

/// <summary>Other sites whose pages may call this server.</summary>
internal sealed class CorsOptions : ISettings
{
    public static string Section => "Cors";

    /// <summary>Their origins, such as https://portal.example.org. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Origins { get; set; } = [];

    public IEnumerable<string> Problems() =>
        Origins
            .Where(text =>
                !Uri.TryCreate(text, UriKind.Absolute, out var uri)
                || uri.Scheme is not ("http" or "https")
                || !string.Equals(uri.GetLeftPart(UriPartial.Authority), text, StringComparison.OrdinalIgnoreCase)
            )
            .Select(text =>
                $"Cors:Origins has '{text}', but an origin is a scheme, a host and perhaps a port, without a slash at its end, such as https://portal.example.org."
            );
}

/// <summary><c>--https</c>: certificates of a local authority, for phones on this network.</summary>
internal sealed class HttpsOptions : ISettings
{
    public const int DefaultPort = 5443;

    public static string Section => "Https";

    /// <summary>Whether to make them; <c>--https</c> is short for it. Default: false.</summary>
    public bool Enabled { get; set; }

    /// <summary>Port of https, unless <c>--urls</c> names one. Default: 5443.</summary>
    [Range(0, 65535, ErrorMessage = "{0} must be a port, {1} to {2}")]
    public int Port { get; set; } = DefaultPort;

    /// <summary>More names and addresses of this machine to certify. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Names { get; set; } = [];

    public IEnumerable<string> Problems() =>
        Names
            .Where(name => Uri.CheckHostName(name) is UriHostNameType.Unknown or UriHostNameType.Basic)
            .Select(name => $"Https:Names has '{name}', which is no name and no address of a machine.");
}

/// <summary>What one client may ask of this server.</summary>
internal sealed class LimitsOptions : ISettings
{
    public static string Section => "Limits";

    /// <summary>Largest request body in bytes, where a route does not say otherwise. Default: 4 MiB.</summary>
    [Range(1024, 1 << 30, ErrorMessage = "{0} must be {1} to {2} bytes")]
    public int BodyBytes { get; set; } = 4 << 20;

    /// <summary>Wrong guesses in ten minutes after which an address is refused. Default: 30.</summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Misses { get; set; } = 30;
}

/// <summary>Proxies in front of this server.</summary>
internal sealed class ProxyOptions : ISettings
{
    public static string Section => "Proxy";

    /// <summary>Addresses or networks (10.0.0.0/8) whose X-Forwarded headers count. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> Known { get; set; } = [];

    /// <summary>The networks, single addresses included.</summary>
    public IEnumerable<IPNetwork> Networks => Known.Select(Parse).OfType<IPNetwork>();

    public IEnumerable<string> Problems() =>
        Known
            .Where(text => Parse(text) is null)
            .Select(text => $"Proxy:Known has '{text}', which is no address (10.0.0.7) and no network (10.0.0.0/8).");

    private static IPNetwork? Parse(string text) =>
        IPAddress.TryParse(text, out var address)
            ? new IPNetwork(address, address.AddressFamily is AddressFamily.InterNetwork ? 32 : 128)
        : IPNetwork.TryParse(text, out var network) ? network
        : null;
}
