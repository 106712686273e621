namespace Actors.Tallying;

/// <summary>Indicates whether a reader was saved, or why it was rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.save-reader-status")]
public enum SaveReaderStatus
{
    Saved,
    UnknownCampaign,

    /// <summary>The UUID belongs to a reader of another campaign.</summary>
    OtherCampaign,

    /// <summary>The campaign is being anonymised or deleted, or has been.</summary>
    CampaignClosed,
}
