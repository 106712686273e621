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
}
