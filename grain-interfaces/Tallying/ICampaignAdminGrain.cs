namespace Actors.Tallying;

/// <summary>Staff commands for a campaign. Each command is a single write, so it is never applied in part.</summary>
/// <remarks>
/// The same grain implements <see cref="ICampaignGrain"/>. A new version of that interface would keep all calls away
/// from older silos during an upgrade.
/// </remarks>
[Alias("actors.tallying.campaign-admin"), Orleans.CodeGeneration.Version(1)]
public interface ICampaignAdminGrain : IGrainWithStringKey
{
    /// <summary>Creates the campaign with a first signing key.</summary>
    /// <param name="requestId">A random ID that distinguishes a retry from another request for the same slug.</param>
    /// <returns>The campaign, or null if another request has already created it.</returns>
    [Alias("create"), Idempotent]
    Task<CampaignInfo?> CreateAsync(Guid requestId, CampaignChange change);

    /// <summary>Updates the campaign, or creates it with a first signing key if it does not exist.</summary>
    [Alias("apply"), Idempotent]
    Task<CampaignInfo> ApplyAsync(CampaignChange change);
}
