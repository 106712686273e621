namespace Actors.Api.Settings;

/// <summary>HTTPS with certificates from a local certificate authority, for phones on the local network.</summary>
[PerProcess]
public sealed class HttpsOptions : ISettings
{
    public const int DefaultPort = 5443;

    public static string Section => "Https";

    /// <summary>
    /// Whether to generate the certificates and serve HTTPS. <c>--https</c> is a shortcut. Default: false.
    /// </summary>
    public bool Enabled { get; set; }

    /// <summary>
    /// The HTTPS port, unless <c>--urls</c> specifies one. Opening the local network in the console uses this port and
    /// the next. Default: 5443.
    /// </summary>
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
