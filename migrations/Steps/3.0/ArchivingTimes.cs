namespace Actors.Migrations;

/// <summary>Dates the archiving of campaigns, which was not recorded, to the upgrade.</summary>
/// <remarks>Their scanners' links end a week later. An earlier guess could lock out a door that is in use.</remarks>
[Step("3.0", "441-tallying-archiving-times")]
internal sealed class ArchivingTimes : IStep
{
    public void Run(StoredData data) =>
        data.Execute("UPDATE tally_campaign_lifecycle SET archived_at = @Now WHERE is_archived", new { data.Now });
}
