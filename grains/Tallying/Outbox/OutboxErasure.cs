namespace Actors.Tallying.Outbox;

/// <summary>The tables of this area that the erasure of a campaign empties.</summary>
internal static class OutboxErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } =
    [new("tally_message", "id", isKeyUnique: true)];

    /// <summary>The tables that only deleting a campaign empties.</summary>
    public static ImmutableArray<CampaignTable> OtherTables { get; } = [new("tally_letter", "campaign")];
}
