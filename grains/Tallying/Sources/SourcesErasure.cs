namespace Actors.Tallying.Sources;

/// <summary>The tables of this area that the erasure of a campaign empties.</summary>
internal static class SourcesErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } =
    [
        new("tally_shop_problem", "order_code"),
        new("tally_shop_ticket", "certificate", isKeyUnique: true),
        new("tally_shop_scan", "event_id"),
        new("tally_mailbox_quota", "reset_key", isKeyUnique: true),
        new("tally_import_journal", "campaign"),
        new("tally_import_batch", "number", isKeyUnique: true),
        new("tally_bulk_action", "id", isKeyUnique: true),
        new("tally_bulk_batch", "number", isKeyUnique: true),
    ];

    /// <summary>The tables that only deleting a campaign empties.</summary>
    public static ImmutableArray<CampaignTable> OtherTables { get; } = [new("tally_import", "campaign")];
}
