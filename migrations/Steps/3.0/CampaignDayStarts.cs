namespace Actors.Migrations;

/// <summary>Gives an empty list to the counts of 2.1 and earlier, which split no quarter of an hour between days.</summary>
[Step("3.0", "102-tallying-day-starts")]
internal sealed class CampaignDayStarts : IStep
{
    public void Run(StoredData data) => data.States.Update("campaign-zone-counts", state => Complete(state.Json));

    private static bool Complete(JsonObject counts)
    {
        if (counts["DayStarts"] is not null)
        {
            return false;
        }

        counts["DayStarts"] = new JsonArray();
        return true;
    }
}
