namespace Actors.Api.Printing;

/// <summary>Why the topmost Authentication-Results header can be attributed to the mailbox's provider.</summary>
internal enum MailboxTrust
{
    /// <summary>
    /// It must be above the topmost Received header. Every mail server prepends a Received header (RFC 5321, 4.4),
    /// so a sender cannot write there.
    /// </summary>
    AboveReceived,

    /// <summary>The operator has verified that the provider adds its own header to every message.</summary>
    AlwaysAdded,
}
