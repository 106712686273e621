namespace Actors.Tallying;

/// <summary>Creates a campaign as a copy of another. The key is the slug of the copy.</summary>
[Alias("actors.tallying.campaign-copy")]
public interface ICampaignCopyGrain : IGrainWithStringKey
{
    /// <summary>
    /// Copies the settings, the entry rules, the mail template and optionally the readers. The copy has its own keys,
    /// and no certificates or scans. It is completed after a crash, and repeating the command overwrites nothing.
    /// </summary>
    [Alias("copy"), Idempotent]
    Task<CopyCampaignStatus> CopyAsync(CopyCampaign command);
}
