namespace Actors.Tallying;

/// <summary>How far a campaign has been erased. The values are stored, and a campaign's value only increases.</summary>
/// <remarks>In every stage but <see cref="Open"/>, the campaign is closed: it accepts no writes and no scans.</remarks>
[GenerateSerializer, Alias("actors.tallying.campaign-stage")]
public enum CampaignStage
{
    Open = 0,
    Anonymising = 1,
    Anonymised = 2,
    Deleting = 3,
    Deleted = 4,
}
