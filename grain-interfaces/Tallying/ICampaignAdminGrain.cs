namespace Actors.Tallying;

/// <summary>Staff commands for a campaign. Each command is a single write, so it is never applied in part.</summary>
/// <remarks>
/// The campaign grain implements both this interface and <see cref="ICampaignGrain"/>. Adding commands to
/// <see cref="ICampaignGrain"/> would raise its version, and during a rolling upgrade Orleans would then stop routing
/// its calls to older silos.
/// </remarks>
[Alias("actors.tallying.campaign-admin"), Orleans.CodeGeneration.Version(1)]
public interface ICampaignAdminGrain : IGrainWithStringKey
{
    /// <summary>Creates the campaign and its first signing key.</summary>
    /// <param name="requestId">The idempotency key: a random ID that the caller reuses when it retries.</param>
    /// <returns>The campaign, or null if another request has already created it.</returns>
    [Alias("create"), Idempotent]
    Task<CampaignInfo?> CreateAsync(Guid requestId, CampaignChange change);

    /// <summary>Updates the campaign. If it does not exist, creates it and its first signing key.</summary>
    [Alias("apply"), Idempotent]
    Task<CampaignInfo> ApplyAsync(CampaignChange change);
}
