namespace Actors.Api.StaffConsole.Tallying.Common;

/// <summary>The places in the event pages for which another module can register a <see cref="SlotContent"/>.</summary>
public static class TallyingSlots
{
    /// <summary>Buttons for one ticket. Parameters: Slug (string) and Uuid (Guid).</summary>
    public const string TicketActions = nameof(TicketActions);

    /// <summary>Buttons for one scanner. Parameters: Slug (string) and ReaderId (Guid).</summary>
    public const string ReaderActions = nameof(ReaderActions);
}
