using System.Runtime.CompilerServices;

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
        string slug,
        Needs needs,
        Func<CampaignAccess, Task<T>> operation,
        Func<T, string>? describe = null,
        [CallerMemberName] string action = ""
    ) => RunAsync(caller, slug, needs, about: slug, operation, describe, action);

    /// <inheritdoc cref="StaffActions.RunAsync"/>
    public Task<T> RunAsync<T>(
        Caller caller,
        string slug,
        Needs needs,
        string about,
        Func<CampaignAccess, Task<T>> operation,
        Func<T, string>? describe = null,
        [CallerMemberName] string action = ""
    )
    {
        var (scoped, scope) = needs.Resolve(caller, slug);
        return actions.RunAsync(scoped, scope, about, Guard(caller, slug, needs, operation), describe, action);
    }

    /// <inheritdoc cref="StaffActions.RunCountedAsync"/>
    public Task<T> RunCountedAsync<T>(
        Caller caller,
        string slug,
        Needs needs,
        string about,
        Func<CampaignAccess, Task<T>> operation,
        [CallerMemberName] string action = ""
    )
    {
        var (scoped, scope) = needs.Resolve(caller, slug);
        return actions.RunCountedAsync(scoped, scope, slug, about, Guard(caller, slug, needs, operation), action);
    }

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
