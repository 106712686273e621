namespace Actors.Migrations.Scans;

/// <summary>
/// Corrects the campaigns' stored counts for rows that now count differently. The counts cannot be computed again
/// instead, because they outlive the rows.
/// </summary>
internal sealed class CountCorrections(StoredData data)
{
    public const string StateName = "campaign-zone-counts";

    private static readonly TimeSpan s_quarterHour = TimeSpan.FromMinutes(15);

    private readonly Dictionary<string, long> _cursors = data
        .States.List(StateName)
        .ToDictionary(GetCampaign, state => (long)state.Json["Cursor"]!);

    private readonly Dictionary<string, Dictionary<(string? Gate, DateTimeOffset Quarter), ScanCounts>> _changes = [];

    public static string GetCampaign(GrainState state) => state.Key["campaign:".Length..];

    /// <summary>Ignores a row after the campaign's cursor, because its grain has yet to count it.</summary>
    public void Add(LoggedScan scan, ScanCounts difference)
    {
        if (difference == default || scan.Position > _cursors.GetValueOrDefault(scan.Campaign))
        {
            return;
        }

        _changes.TryAdd(scan.Campaign, []);
        var changes = _changes[scan.Campaign];
        var key = (scan.Gate, scan.Time.AddTicks(-(scan.Time.UtcTicks % s_quarterHour.Ticks)));
        changes[key] = changes.GetValueOrDefault(key) + difference;
    }

    public void Save() => data.States.Update(StateName, state =>
        {
            var changes = _changes.GetValueOrDefault(GetCampaign(state), []);
            foreach (var ((gate, quarter), difference) in changes)
            {
                CorrectZone(state.Json, difference);
                CorrectGate(state.Json, gate, difference);
                CorrectQuarter(state.Json, quarter, difference);
            }

            return changes.Count > 0;
        });

    private static void CorrectZone(JsonObject counts, ScanCounts difference)
    {
        var zone = FindOrAdd(counts["Zones"]!, "Zone", LoggedScan.MainZone);
        AddPassages(counts, difference);
        AddPassages(zone, difference);

        zone["Stays"] ??= new JsonArray();
        Increase(FindOrAdd(zone["Stays"]!, "Until", value: null), "Count", difference.Inside);
    }

    private static void CorrectGate(JsonObject counts, string? gate, ScanCounts difference)
    {
        if (gate is not null && difference is not { Entries: 0, Exits: 0 })
        {
            AddPassages(FindOrAdd(counts["Gates"]!, "Gate", gate), difference);
        }
    }

    /// <remarks>Only the last week's intervals are kept.</remarks>
    private static void CorrectQuarter(JsonObject counts, DateTimeOffset start, ScanCounts difference)
    {
        if (
            counts["Quarters"]!.AsArray().FirstOrDefault(item => (DateTimeOffset)item!["Start"]! == start) is
            { } quarter
        )
        {
            AddPassages(quarter, difference);
            Increase(counts["InsideChanges"]!, (string)quarter["Start"]!, difference.Inside);
        }
    }

    private static JsonNode FindOrAdd(JsonNode items, string name, string? value)
    {
        if (items.AsArray().FirstOrDefault(item => (string?)item![name] == value) is { } found)
        {
            return found;
        }

        JsonNode added = new JsonObject { [name] = value };
        items.AsArray().Add(added);
        return added;
    }

    private static void AddPassages(JsonNode counts, ScanCounts difference)
    {
        Increase(counts, "Entries", difference.Entries);
        Increase(counts, "Exits", difference.Exits);
    }

    private static void Increase(JsonNode counts, string name, long amount) =>
        counts[name] = ((long?)counts[name] ?? 0) + amount;
}
