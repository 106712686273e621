namespace Actors.Api.Tallying;

/// <summary>
/// Builds the configuration that a reader page needs to work offline: the reader's settings, and the campaign's entry
/// rules and public keys.
/// </summary>
internal static class ReaderConfiguration
{
    /// <summary>
    /// Looks up a reader by UUID. Returns an error instead if the reader is unknown, expired or not valid yet.
    /// </summary>
    public static async Task<(ReaderInfo? Reader, Problem? Problem)> FindValidReaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time
    )
    {
        var reader = Uuids.TryParse(uuid, out var id) ? await grains.GetReaderGrain(id).GetAsync() : null;
        return TallyProblems.FromStatus(ReaderRules.GetValidityStatus(reader, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (reader, null);
    }

    /// <summary>Creates the configuration object, which is sent to the page as camel-case JSON.</summary>
    public static async Task<object> CreateAsync(
        ReaderInfo reader,
        IGrainFactory grains,
        EntryRulesLookup rules,
        TimeProvider time
    )
    {
        var campaign = (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!;
        var currentRules = await rules.GetCurrentAsync(reader.Campaign);
        return new
        {
            Reader = new
            {
                Uuid = reader.Id,
                Id = ReaderRules.GetPublicId(reader.Id),
                reader.Name,
                reader.Tally,
                ReaderRules.ApplyCampaignPermissions(reader, campaign.Doors).ReadableMetadata,
                reader.Gate,
                Direction = WireNames.Format(reader.Direction),
                ValidityStart = Times.Format(reader.ValidityStart),
                ValidityEnd = Times.Format(reader.ValidityEnd),
                Zone = reader.ZoneId,
                Supervisor = reader.Supervisor is true,
            },
            Campaign = new { campaign.Slug, campaign.Name },
            Keys = JwkSet.Create(campaign.Keys),
            Now = Times.ToUnixSeconds(time.GetUtcNow()),
            Rules = DescribeRules(currentRules),
        };
    }

    private static object DescribeRules(EntryRules rules) =>
        new
        {
            rules.Event.TimeZone,
            Zones = rules.Zones.ToDictionary(zone => zone.Id, DescribeZone),
            Types = rules.Types.ToDictionary(type => type.Id, DescribeType),
        };

    private static object DescribeZone(Zone zone) =>
        new
        {
            zone.Name,
            Policy = WireNames.Format(zone.Policy),
            zone.Max,
            zone.Types,
            Windows = DescribeWindows(zone.Windows),
            DayEnds = zone.DayEnds.ToString("HH:mm", CultureInfo.InvariantCulture),
            zone.CheckOut,
            zone.Capacity,
            zone.RefuseWhenFull,
        };

    private static object DescribeType(TicketType type) =>
        new
        {
            type.Name,
            type.Colour,
            Windows = DescribeWindows(type.Windows),
        };

    private static DateTime[][]? DescribeWindows(TimeWindow[]? windows) =>
        windows?.Select(window => new[] { window.From.UtcDateTime, window.Until.UtcDateTime }).ToArray();
}
