namespace Actors.Notifications;

/// <summary>The contact address that push services can use to reach the operator (RFC 8292, section 2.1).</summary>
internal static class VapidSubject
{
    /// <summary>
    /// The contact address used when <c>Push:Subject</c> is not set. All push services except Apple's accept it.
    /// </summary>
    public const string Placeholder = "mailto:nobody@actors.invalid";

    // Reserved domains that never resolve on the public internet (RFC 2606, RFC 6761, RFC 6762, RFC 9476).
    private static readonly string[] s_reservedDomains =
    [
        "localhost",
        "invalid",
        "test",
        "example",
        "local",
        "internal",
        "alt",
        "lan",
        "localdomain",
        "home.arpa",
    ];

    /// <summary>Returns whether the subject names a public domain. Does not perform a DNS lookup.</summary>
    public static bool HasPublicDomain(string? subject)
    {
        if (
            !Uri.TryCreate(subject, UriKind.Absolute, out var uri)
            || (uri.Scheme == Uri.UriSchemeMailto && uri.UserInfo.Length == 0)
        )
        {
            return false;
        }

        var host = uri.IdnHost.TrimEnd('.');
        return uri.HostNameType is UriHostNameType.Dns
            && host.Contains('.', StringComparison.Ordinal)
            && !s_reservedDomains.Any(name => host.EndsWith($".{name}", StringComparison.OrdinalIgnoreCase));
    }
}
