namespace Actors.Api.Tallying.Common;

/// <summary>The access to one campaign that <see cref="CampaignActions"/> has granted to a caller.</summary>
/// <remarks>
/// The grains refuse writes to a closed campaign themselves. The checks here give staff the reason. Archiving is
/// enforced only here, because readers must still be able to upload their scans and walk-ins.
/// </remarks>
public sealed class CampaignAccess
{
    private readonly StaffActions _actions;
    private readonly StaffAccess _access;
    private readonly IGrainFactory _grains;
    private CampaignInfo? _campaign;

    private CampaignAccess(StaffActions actions, IGrainFactory grains, Caller caller, string slug, Needs needs)
    {
        _actions = actions;
        _grains = grains;
        Caller = caller;
        Slug = slug;
        _access = RequireScope(needs);
    }

    public Caller Caller { get; }

    public string Slug { get; }

    /// <summary>The campaign, as read for <see cref="Needs.Exists"/> or <see cref="Needs.Stored"/>.</summary>
    public CampaignInfo Campaign =>
        _campaign ?? throw new InvalidOperationException("The action must need Exists or Stored to use the campaign.");

    /// <summary>Checks a further scope, or the current state of the campaign, in the course of an action.</summary>
    /// <exception cref="ProblemException">A need is not met.</exception>
    public async Task RequireAsync(Needs needs)
    {
        if (needs.NamesScope())
        {
            RequireScope(needs);
        }

        await RequireCampaignAsync(needs);
    }

    /// <summary>Records in the audit log that the caller read personal data. Call it before returning any.</summary>
    /// <param name="subject">The ID of a single record that was read, or empty for a list.</param>
    public Task RecordReadAsync(AuditAction action, string subject = "") =>
        _access.RecordReadAsync(action, TallyAuditSubjects.Campaign(Slug), subject);

    /// <summary>Returns the grain of a reader that may be new. The next call places it with the campaign.</summary>
    internal IReaderGrain GetReaderGrain(Guid id)
    {
        CampaignHint.Set(id, Slug);
        return _grains.GetReaderGrain(id);
    }

    internal static async Task<CampaignAccess> GrantAsync(
        StaffActions actions,
        IGrainFactory grains,
        Caller caller,
        string slug,
        Needs needs
    )
    {
        var access = new CampaignAccess(actions, grains, caller, slug, needs);
        await access.RequireCampaignAsync(needs);
        return access;
    }

    /// <summary>Checks <see cref="Needs.Open"/> and <see cref="Needs.Editable"/> against a lifecycle.</summary>
    internal static void RequireState(Needs needs, CampaignLifecycle? lifecycle)
    {
        var problem = lifecycle switch
        {
            { Stage: >= CampaignStage.Deleting } => TallyProblems.CampaignDeleted,
            { Stage: not CampaignStage.Open } => TallyProblems.CampaignAnonymised,
            { IsArchived: true } when needs.HasFlag(Needs.Editable) => TallyProblems.CampaignArchived,
            _ => null,
        };
        if (problem is not null && needs.HasAny(Needs.Open | Needs.Editable))
        {
            throw new ProblemException(problem);
        }
    }

    private StaffAccess RequireScope(Needs needs)
    {
        var (scoped, scope) = needs.Resolve(Caller, Slug);
        return _actions.Authorize(scoped, scope);
    }

    private async Task RequireCampaignAsync(Needs needs)
    {
        if (!needs.HasAny(Needs.Stored | Needs.Exists | Needs.Open | Needs.Editable))
        {
            return;
        }

        var campaign = TextRules.IsSlug(Slug) ? await _grains.GetCampaignGrain(Slug).GetAsync() : null;
        if (needs.HasFlag(Needs.Exists) && campaign is { Lifecycle.Stage: >= CampaignStage.Deleting })
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }

        if (needs.HasAny(Needs.Stored | Needs.Exists))
        {
            _campaign = campaign ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        }

        RequireState(needs, campaign?.Lifecycle);
    }
}
