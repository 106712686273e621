namespace Actors.Tallying.Ticketing;

/// <summary>The keys that describe the ticket itself. <see cref="HolderKeys"/> has those of its holder.</summary>
public static class TicketKeys
{
    public const string Category = "category";
    public const string Reference = "reference";
}
