namespace Actors.Tallying;

/// <summary>Archives and erases a campaign. The campaign grain implements this interface.</summary>
[Alias("actors.tallying.campaign-lifecycle-grain"), Orleans.CodeGeneration.Version(1)]
public interface ICampaignLifecycleGrain : IGrainWithStringKey
{
    /// <summary>Archives the campaign, or takes it out of the archive.</summary>
    /// <returns>Null if the campaign does not exist.</returns>
    [Alias("set-archived"), Idempotent]
    Task<CampaignLifecycle?> SetArchivedAsync(bool isArchived);

    /// <summary>Keeps retention from anonymising anything before a time, and withdraws its warning.</summary>
    /// <returns>Null if the campaign does not exist.</returns>
    [Alias("postpone"), Idempotent]
    Task<CampaignLifecycle?> PostponeAsync(DateTimeOffset until);

    /// <summary>Warns staff that retention will anonymise the campaign, unless they have postponed that.</summary>
    /// <param name="anonymiseAt">The time of the anonymisation, or null to withdraw the warning.</param>
    [Alias("schedule"), Idempotent]
    Task ScheduleAsync(DateTimeOffset? anonymiseAt);

    /// <summary>Starts the anonymisation if the time that staff were warned of has come.</summary>
    [Alias("anonymise-if-due"), Idempotent]
    Task AnonymiseIfDueAsync();

    /// <summary>Requests an erasure and closes the campaign. The erasure continues in the background.</summary>
    /// <returns>Null if the campaign has never existed.</returns>
    [Alias("request-erasure"), Idempotent]
    Task<CampaignLifecycle?> RequestErasureAsync(CampaignErasure erasure);

    /// <summary>The first step of an erasure: makes all silos refuse writes to the campaign, even if it is unknown.</summary>
    /// <returns>The erasure to carry out. A deletion takes over from an anonymisation.</returns>
    [Alias("close"), Idempotent]
    Task<CampaignErasure> CloseAsync(CampaignErasure erasure);

    /// <summary>The last step of an erasure: erases the keys and the grain state.</summary>
    /// <returns>False if a deletion has taken over from this anonymisation.</returns>
    [Alias("complete-erasure"), Idempotent]
    Task<bool> CompleteErasureAsync(CampaignErasure erasure);
}
