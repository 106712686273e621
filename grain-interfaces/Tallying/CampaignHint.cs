namespace Actors.Tallying;

/// <summary>
/// Tells the placement director the campaign of a reader or certificate. It saves a database read, and is the only
/// source for one that is not stored yet.
/// </summary>
/// <param name="Id">
/// The UUID of the reader or certificate. The request context flows on to other grains, which must ignore the hint.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-hint")]
public sealed record CampaignHint(Guid Id, string Campaign)
{
    private const string Key = "campaign";

    /// <summary>Adds the hint to the following grain calls, until the calling async method returns.</summary>
    public static void Set(Guid id, string campaign) => RequestContext.Set(Key, new CampaignHint(id, campaign));

    /// <summary>Returns the campaign that a request context names for this UUID, or null.</summary>
    public static string? Find(Guid id, IReadOnlyDictionary<string, object>? requestContext) =>
        requestContext?.GetValueOrDefault(Key) is CampaignHint hint && hint.Id == id ? hint.Campaign : null;
}
