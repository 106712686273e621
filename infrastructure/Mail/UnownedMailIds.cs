namespace Actors.Mail;

/// <summary>
/// The ID prefixes of emails that belong to no record, so that an erasure can find them only by their address. They are
/// never queued again, and therefore need no tombstone.
/// </summary>
public static class UnownedMailIds
{
    public const string UnknownSenderPrefix = "print-unknown-";
    public const string TestTicketPrefix = "ticket-test-";

    internal static bool Contains(string id) =>
        id.StartsWith(UnknownSenderPrefix, StringComparison.Ordinal)
        || id.StartsWith(TestTicketPrefix, StringComparison.Ordinal);
}
