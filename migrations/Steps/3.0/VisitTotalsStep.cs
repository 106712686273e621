namespace Actors.Migrations;

/// <summary>Copies when each campaign's days end, by which visits are dated, and has the stored visits counted.</summary>
[Step("3.0", "651-tallying-visit-totals")]
internal sealed class VisitTotalsStep : IStep
{
    public void Run(StoredData data)
    {
        foreach (var row in data.Query("SELECT slug FROM tally_campaign_list"))
        {
            var campaign = row.Get<string>("slug");
            if (data.States.Find("entry-rules", campaign) is { } history)
            {
                CopyDayEnd(data, campaign, history);
            }
        }

        data.RequestRebuild("visit-totals");
    }

    /// <remarks>A campaign has no row yet if only its zones or ticket types were ever changed.</remarks>
    private static void CopyDayEnd(StoredData data, string campaign, JsonObject history)
    {
        var rules = history["Versions"]!.AsArray()[^1]!;
        data.Execute(
            """
            INSERT INTO tally_campaign_details (campaign, revision, details, day_ends)
            VALUES (@campaign, @revision, @details, @dayEnds)
            ON CONFLICT (campaign) DO UPDATE SET day_ends = excluded.day_ends
            """,
            new
            {
                campaign,
                revision = (long)history["Revision"]!,
                details = rules["Event"]!.AsObject().ToText(),
                dayEnds = (string?)rules["Zones"]![0]!["DayEnds"] ?? "00:00:00",
            }
        );
    }
}
