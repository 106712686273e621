namespace Actors.Notifications;

/// <summary>The contact address that push services can use to reach the operator (RFC 8292, section 2.1).</summary>
internal static class VapidSubject
{
    /// <summary>
    /// The contact address used when no other is known. All push services except Apple's accept it.
    /// </summary>
    public const string Placeholder = "mailto:nobody@actors.invalid";

    private const string MailtoPrefix = "mailto:";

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

    /// <summary>
    /// Returns the subject as push services expect it, or null unless it is one mailto: or https: address. Spaces and
    /// angle brackets around an email address are removed. Apple rejects every message whose subject contains them.
    /// </summary>
    public static string? Normalise(string? subject)
    {
        var text = subject?.Trim() ?? "";
        if (text.StartsWith(MailtoPrefix, StringComparison.OrdinalIgnoreCase))
        {
            var address = text[MailtoPrefix.Length..].Split('?')[0].Trim().TrimStart('<').TrimEnd('>').Trim();
            var isOneAddress =
                address.Split('@') is [{ Length: > 0 }, { Length: > 0 }]
                && !address.Any(character => character is ',' or ';' or ':' or '/' or '%' or '#');
            return isOneAddress && Parse(MailtoPrefix + address) is { } mailbox
                ? $"{MailtoPrefix}{mailbox.UserInfo}@{mailbox.IdnHost}"
                : null;
        }

        return Parse(text) is { Scheme: "https", UserInfo: "" } page ? page.AbsoluteUri : null;
    }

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

    /// <summary>Parses a URI, but rejects the stray characters that <see cref="Uri"/> would silently escape.</summary>
    private static Uri? Parse(string text) =>
        !text.Any(IsStray) && Uri.TryCreate(text, UriKind.Absolute, out var uri) ? uri : null;

    private static bool IsStray(char character) =>
        char.IsWhiteSpace(character)
        || char.GetUnicodeCategory(character) is UnicodeCategory.Control or UnicodeCategory.Format
        || character is '<' or '>' or '"' or '\\' or '{' or '}';
}
