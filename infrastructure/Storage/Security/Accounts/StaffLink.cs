namespace Actors.Storage;

/// <summary>A one-time link that sets an account's password or creates the first administrator.</summary>
/// <param name="Hash">The SHA-256 of the link's secret.</param>
/// <param name="IssuedBy">
/// The ID of the administrator who issued the link, or empty. The link works only while that account is an active
/// administrator, or that API key is valid.
/// </param>
public sealed record StaffLink(byte[] Hash, DateTimeOffset ExpiresAt, string IssuedBy = "")
{
    /// <summary>How the IDs of all emails that contain a link start.</summary>
    public const string MailIdPrefix = "staff-link:";

    /// <summary>Returns how the IDs of the emails with an account's links start.</summary>
    public static string GetMailIdPrefix(string accountId) => $"{MailIdPrefix}{accountId}:";

    /// <summary>Returns the <see cref="Hash"/> of the link in an email, or null if the email's ID names none.</summary>
    public static byte[]? FindHash(string mailId) =>
        mailId.StartsWith(MailIdPrefix, StringComparison.Ordinal)
        && mailId.Split(':') is [.., { Length: 2 * SHA256.HashSizeInBytes } hash]
            ? Convert.FromHexString(hash)
            : null;

    /// <summary>Returns the ID of the email with this link.</summary>
    public string GetMailId(string accountId) => GetMailIdPrefix(accountId) + Convert.ToHexStringLower(Hash);
}
