namespace Actors.Mail;

/// <summary>An application that signs in to a mail server with OAuth 2.0 client credentials (RFC 6749, 4.4).</summary>
/// <param name="Section">The section of the settings, for error messages.</param>
public sealed record OAuthClient(string Section, string TokenUrl, string Id, string Secret, string Scope)
{
    /// <summary>The scope of Microsoft 365 for both IMAP and SMTP.</summary>
    public const string DefaultScope = "https://outlook.office365.com/.default";

    /// <summary>Returns null unless all settings are present.</summary>
    public static OAuthClient? Create(string section, string? tokenUrl, string? id, string? secret, string scope) =>
        tokenUrl is null || id is null || secret is null ? null : new(section, tokenUrl, id, secret, scope);

    /// <summary>Returns the problems with a section's OAuth settings.</summary>
    public static IEnumerable<string> Validate(string section, string? tokenUrl, string? id, string? secret)
    {
        string?[] values = [tokenUrl, id, secret];
        if (values.Count(value => value is null) is 1 or 2)
        {
            yield return $"Set all of {section}:OAuthTokenUrl, {section}:OAuthClientId and "
                + $"{section}:OAuthClientSecret, or none of them.";
        }

        if (tokenUrl is not null && !IsSecureUrl(tokenUrl))
        {
            yield return $"{section}:OAuthTokenUrl must be an https address, such as "
                + "https://login.microsoftonline.com/TENANT-ID/oauth2/v2.0/token.";
        }
    }

    /// <summary>Returns only the section, so that the secret cannot reach a log.</summary>
    public override string ToString() => Section;

    private static bool IsSecureUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "https" } or { Scheme: "http", IsLoopback: true };
}
