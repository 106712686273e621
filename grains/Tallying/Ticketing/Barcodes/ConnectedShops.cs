namespace Actors.Tallying.Ticketing;

/// <summary>Records which campaigns follow a shop, where a barcode that is unknown here may have been sold.</summary>
internal static class ConnectedShops
{
    public static SqlStatement Add(string campaign, string source) =>
        new(
            """
            INSERT INTO tally_shop (campaign, source) VALUES (@campaign, @source)
            ON CONFLICT (campaign) DO UPDATE SET source = excluded.source
            """,
            new { campaign, source }
        );

    public static SqlStatement Remove(string campaign) =>
        new("DELETE FROM tally_shop WHERE campaign = @campaign", new { campaign });
}
