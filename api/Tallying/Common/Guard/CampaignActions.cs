namespace Actors.Api.Tallying.Common;

/// <summary>
/// The guard for what staff do in a campaign. To <see cref="StaffActions"/>, it adds scopes that are limited to
/// campaigns, and the campaign's existence and lifecycle.
/// </summary>
public sealed class CampaignActions(StaffActions actions, IGrainFactory grains)
{
    /// <summary>Starts a read. The scope is checked first, so a denial does not reveal which campaigns exist.</summary>
    /// <exception cref="ProblemException">A need is not met.</exception>
    public Task<CampaignAccess> AuthorizeAsync(Caller caller, string slug, Needs needs) =>
        CampaignAccess.GrantAsync(actions, grains, caller, slug, needs);

    /// <summary>Starts a read across campaigns. The service must leave out those that the caller may not see.</summary>
    /// <exception cref="ProblemException">The caller has the scope for no campaign.</exception>
    public StaffAccess AuthorizeForAnyCampaign(Caller caller, Needs needs) =>
        actions.AuthorizeForAnyCampaign(caller, needs.GetScope());

    /// <summary>Runs and audits an action whose target is the campaign itself.</summary>
    /// <exception cref="ProblemException">A need is not met, or the action was rejected.</exception>
    public Task<T> RunAsync<T>(
        Caller caller,
        AuditAction action,
        string slug,
        Needs needs,
        Func<CampaignAccess, Task<T>> operation,
        Func<T, AuditDetails>? describe = null
    ) => RunAsync(caller, action, slug, needs, about: slug, operation, describe);

    /// <inheritdoc cref="StaffActions.RunAsync"/>
    public Task<T> RunAsync<T>(
        Caller caller,
        AuditAction action,
        string slug,
        Needs needs,
        AuditDetails about,
        Func<CampaignAccess, Task<T>> operation,
        Func<T, AuditDetails>? describe = null
    )
    {
        var (scoped, scope) = needs.Resolve(caller, slug);
        var details = about.Concerning(TallyAuditSubjects.Campaign(slug));
        return actions.RunAsync(scoped, action, scope, details, Guard(caller, slug, needs, operation), describe);
    }

    /// <inheritdoc cref="StaffActions.RunCountedAsync"/>
    public Task<T> RunCountedAsync<T>(
        Caller caller,
        AuditAction action,
        string slug,
        Needs needs,
        AuditDetails about,
        Func<CampaignAccess, Task<T>> operation
    )
    {
        var (scoped, scope) = needs.Resolve(caller, slug);
        var campaign = TallyAuditSubjects.Campaign(slug);
        var guarded = Guard(caller, slug, needs, operation);
        return actions.RunCountedAsync(scoped, action, scope, campaign, about.Concerning(campaign), guarded);
    }

    /// <inheritdoc cref="StaffActions.RecordStartAsync"/>
    public Task RecordStartAsync(CampaignAccess access, AuditAction action, int rowCount) =>
        actions.RecordStartAsync(
            access.Caller,
            action,
            rowCount,
            TallyAuditWords.Rows(rowCount).Concerning(TallyAuditSubjects.Campaign(access.Slug))
        );

    private Func<Task<T>> Guard<T>(Caller caller, string slug, Needs needs, Func<CampaignAccess, Task<T>> operation)
    {
        // There is no default, so that a new action cannot change a closed campaign by omission.
        if (!needs.HasAny(Needs.Open | Needs.Editable | Needs.AnyState | Needs.LateCheck))
        {
            throw new ArgumentException("Name one of Open, Editable, AnyState and LateCheck.", nameof(needs));
        }

        return async () => await operation(await AuthorizeAsync(caller, slug, needs));
    }
}
