namespace Actors.Migrations.Tests;

public sealed class ArchivingTimesTests
{
    [Fact]
    public void Run_DatesOnlyArchivedCampaignsToTheUpgrade()
    {
        using var old = new OldDatabase("3.0/441-tallying");
        old.Data.Insert(
            "tally_campaign_lifecycle",
            "campaign, stage, is_archived",
            [
                ["fair", 0, true],
                ["gala", 0, false],
            ]
        );

        old.RunStep();

        var row = Assert.Single(
            old.Data.Query("SELECT campaign, archived_at FROM tally_campaign_lifecycle WHERE archived_at IS NOT NULL")
        );
        Assert.Equal(("fair", OldDatabase.Now), (row.Get<string>("campaign"), row.Get<DateTimeOffset>("archived_at")));
    }
}
