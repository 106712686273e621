namespace Actors.Tallying;

/// <summary>The ways of erasing a campaign.</summary>
[GenerateSerializer, Alias("actors.tallying.campaign-erasure")]
public enum CampaignErasure
{
    /// <summary>Removes the personal data, and keeps the counts and the entry rules.</summary>
    Anonymisation = 0,

    /// <summary>Removes everything, and keeps the slug reserved.</summary>
    Deletion = 1,
}
