namespace Actors.Http;

/// <summary>How this installation reaches other servers: its proxy, and the authorities that it trusts.</summary>
[PerProcess]
public sealed class OutboundOptions : ISettings
{
    public static string Section => "Outbound";

    /// <summary>
    /// The proxy for all outgoing HTTP requests, such as <c>http://user:password@proxy:3128</c>. Default: the
    /// environment variables HTTPS_PROXY, HTTP_PROXY and ALL_PROXY.
    /// </summary>
    public string? Proxy { get; set; }

    /// <summary>
    /// The domains, IP addresses and networks to reach without the proxy, or <c>*</c> for all. Default: the environment
    /// variable NO_PROXY.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> Bypass { get; set; } = [];

    /// <summary>
    /// A PEM file with root certificates to trust for HTTPS, SMTP, IMAP and Redis, in addition to those of the system.
    /// Default: none.
    /// </summary>
    [NotSecret]
    public string? Authority { get; set; }

    public IEnumerable<string> Validate()
    {
        // Do not quote the value, which may contain a password.
        if (!string.IsNullOrWhiteSpace(Proxy) && !OutboundProxy.IsValidSetting(Proxy))
        {
            yield return "Outbound:Proxy must have the form http://proxy:3128 or http://user:password@proxy:3128.";
        }

        foreach (var entry in Bypass.Where(entry => ProxyBypassRule.Parse(entry) is null))
        {
            yield return $"Outbound:Bypass contains '{entry}'. Use domains, IP addresses or networks like 10.0.0.0/8.";
        }

        if (Authority is not null && ServerCertificates.ReadAuthorities(Authority).Count == 0)
        {
            yield return $"Outbound:Authority is '{Authority}', which is not a readable PEM file with certificates.";
        }
    }
}
