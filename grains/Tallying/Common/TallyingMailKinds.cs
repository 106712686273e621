namespace Actors.Tallying.Common;

/// <summary>The emails that belong to no attendee.</summary>
public static class TallyingMailKinds
{
    public static UnownedMailKind TestTicket { get; } = new("ticket-test-");
}
