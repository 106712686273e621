namespace Actors.Printing;

/// <summary>Where Actors began to read the print mailbox. Earlier emails are not its own.</summary>
/// <param name="Account">
/// The IMAP user and host. Null if an upgrade has found printing by email in use, and Actors has not connected since.
/// </param>
/// <param name="UidValidity">The inbox's UIDVALIDITY. UIDs of different values cannot be compared (RFC 9051).</param>
/// <param name="LastForeignUid">The highest UID of the emails that were already there, or 0.</param>
/// <param name="ConnectedAt">When Actors first connected or, without an account, when it was upgraded.</param>
public sealed record MailboxStart(string? Account, long UidValidity, long LastForeignUid, DateTimeOffset ConnectedAt);
