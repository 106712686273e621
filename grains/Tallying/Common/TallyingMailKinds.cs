namespace Actors.Tallying.Common;

/// <summary>How the IDs of Tallying's emails start in the mail queue.</summary>
public static class TallyingMailKinds
{
    /// <summary>The ticket emails of the outbox.</summary>
    public const string TicketIdPrefix = "code-";

    /// <summary>The messages and notices of the outbox.</summary>
    public const string MessageIdPrefix = "attendees-";

    /// <summary>The test emails, which belong to no attendee.</summary>
    public static UnownedMailKind TestTicket { get; } = new("ticket-test-");
}
