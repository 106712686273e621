namespace Actors.Migrations.Tests;

public sealed class VisitTotalsStepTests
{
    [Fact]
    public void Run_CopiesTheEndOfTheDayOfEveryCampaignThatHasRules()
    {
        const string Rules = """
            {"Revision":2,"Versions":[{},{"Event":{"TimeZone":"UTC"},"Zones":[{"Id":"main","DayEnds":"04:00:00"}]}]}
            """;
        using var old = new OldDatabase("3.0/651-tallying");
        old.Data.Insert(
            "tally_campaign_list",
            "slug, version, name, created_at",
            [
                ["cafe", 1, "Café", 0],
                ["fair", 1, "Fair", 0],
                ["gala", 1, "Gala", 0],
            ]
        );
        old.Data.Insert(
            "tally_campaign_details",
            "campaign, revision, details",
            [
                ["fair", 1, "{}"],
            ]
        );
        old.Data.States.Insert(
            "entry-rules",
            [("cafe", JsonNode.Parse(Rules)!.AsObject()), ("fair", JsonNode.Parse(Rules)!.AsObject())]
        );

        old.RunStep();

        var rows = old.Data.Query("SELECT campaign, details, day_ends FROM tally_campaign_details ORDER BY campaign");
        Assert.Equal(
            ["""cafe {"TimeZone":"UTC"} 04:00:00""", "fair {} 04:00:00"],
            rows.Select(row => $"{row["campaign"]} {row["details"]} {row["day_ends"]}")
        );
        Assert.Contains("visit-totals", old.Data.Rebuilds);
    }
}
