namespace Actors.Tallying;

/// <summary>Indicates whether a campaign was copied, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.copy-campaign-status")]
public enum CopyCampaignStatus
{
    Copied = 0,
    UnknownSource = 1,

    /// <summary>Another campaign has, or once had, the slug of the copy.</summary>
    SlugInUse = 2,
}
