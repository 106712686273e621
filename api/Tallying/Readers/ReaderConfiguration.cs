namespace Actors.Api.Tallying;

/// <summary>
/// Builds the configuration that a reader page needs to work offline: the reader's settings and the campaign's public
/// keys.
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
    public static async Task<object> CreateAsync(ReaderInfo reader, IGrainFactory grains, TimeProvider time)
    {
        var campaign = (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!;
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
            },
            Campaign = new { campaign.Slug, campaign.Name },
            Keys = JwkSet.Create(campaign.Keys),
            Now = Times.ToUnixSeconds(time.GetUtcNow()),
        };
    }
}
