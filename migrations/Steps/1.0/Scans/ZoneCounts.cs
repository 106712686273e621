namespace Actors.Migrations.Scans;

/// <summary>Turns the counts of 0.1 into those of the main zone, for each campaign for which 1.0 stored none.</summary>
[Step("1.0", "110-counts")]
internal sealed class ZoneCounts : IStep
{
    public void Run(StoredData data)
    {
        var converted = data.States.List(CountCorrections.StateName).Select(state => state.Key).ToHashSet();
        var keys = data.States.List("campaign-counts").Select(state => state.Key).Except(converted).ToList();
        data.States.Insert(
            CountCorrections.StateName,
            keys.Select(key => (key, AddMainZone(data.States.Find("campaign-counts", key)!)))
        );

        // During a rolling upgrade, a silo of 0.1 counted the rows of 1.0 by their outcomes.
        var corrections = new CountCorrections(data);
        foreach (var key in keys)
        {
            var rows = data.Stream(
                $"SELECT {LoggedScan.Columns} FROM tally_event e WHERE campaign = @campaign AND state IS NOT NULL",
                new { campaign = key["campaign:".Length..] }
            );
            foreach (var scan in rows.Select(row => new LoggedScan(row)))
            {
                corrections.Add(scan, scan.StoredCounts - scan.OldCounts);
            }
        }

        corrections.Save();
    }

    private static JsonObject AddMainZone(JsonObject counts)
    {
        var stay = new JsonObject { ["Until"] = null, ["Count"] = CountInside(counts) };
        var zone = new JsonObject
        {
            ["Zone"] = LoggedScan.MainZone,
            ["Entries"] = (long)counts["Entries"]!,
            ["Exits"] = (long)counts["Exits"]!,
            ["Stays"] = new JsonArray(stay),
        };
        counts["Zones"] = new JsonArray(zone);

        var insideChanges = new JsonObject();
        foreach (var quarter in counts["Quarters"]!.AsArray())
        {
            insideChanges[(string)quarter!["Start"]!] = CountInside(quarter);
        }

        counts["InsideChanges"] = insideChanges;
        return counts;
    }

    private static long CountInside(JsonNode counts) => (long)counts["Entries"]! - (long)counts["Exits"]!;
}
