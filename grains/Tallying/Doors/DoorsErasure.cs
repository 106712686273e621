namespace Actors.Tallying.Doors;

/// <summary>The statements with which erasure and retention change the tables of this area.</summary>
internal static class DoorsErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } = [new("tally_speed_warning", "reader_id")];

    public static SqlStatement DeleteReader(Guid reader) =>
        new("DELETE FROM tally_recovery WHERE reader = @reader", new { reader });
}
