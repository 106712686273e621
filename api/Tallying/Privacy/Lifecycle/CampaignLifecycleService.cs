using Actors.Privacy;

namespace Actors.Api.Tallying.Privacy;

/// <summary>Archives, copies, anonymises and deletes campaigns, for the console and the HTTP API.</summary>
internal sealed class CampaignLifecycleService(
    IGrainFactory grains,
    CampaignStore campaigns,
    CampaignLifecycleStore lifecycles,
    ErasureStore erasures,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    private const int MaxPostponementYears = 2;

    /// <summary>Returns a campaign's lifecycle, even after the campaign has been deleted.</summary>
    public async Task<CampaignLifecycleView> GetAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        RouteValues.ThrowIfInvalidSlug(slug);
        var lifecycle = await lifecycles.GetAsync(slug, cancellationToken);
        if (lifecycle.Stage == CampaignStage.Open)
        {
            await access.RequireAsync(Needs.Exists);
        }

        return await ToViewAsync(slug, lifecycle);
    }

    /// <summary>Lists the caller's campaigns that retention is about to anonymise, soonest first.</summary>
    public async Task<IReadOnlyList<CampaignLine>> ListScheduledAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.AuthorizeForAnyCampaign(caller, Needs.Read);
        return (await campaigns.ListAsync(cancellationToken))
            .Where(line => line.AnonymiseAt is not null && caller.HasScope(TallyScopes.Read, line.Slug))
            .OrderBy(line => line.AnonymiseAt)
            .ToList();
    }

    public Task<CampaignLifecycleView> ArchiveCampaignAsync(Caller caller, string slug, bool isArchived) =>
        ChangeAsync(
            caller,
            TallyAudit.ArchiveCampaign,
            slug,
            Needs.AnyState,
            $"{slug} " + (isArchived ? TallyAuditWords.Archived : TallyAuditWords.Unarchived),
            grain => grain.SetArchivedAsync(isArchived)
        );

    /// <param name="until">The day on which the anonymisation may happen at the earliest.</param>
    public Task<CampaignLifecycleView> PostponeAnonymisationAsync(Caller caller, string slug, DateOnly? until) =>
        ChangeAsync(
            caller,
            TallyAudit.PostponeAnonymisation,
            slug,
            Needs.Open,
            $"{slug} " + AuditWords.Until + $" {until:yyyy-MM-dd}",
            async grain =>
            {
                var timeZone = await rules.GetTimeZoneAsync(slug);
                var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time.GetUtcNow(), timeZone).DateTime);
                if (until is not { } day || day <= today || day > today.AddYears(MaxPostponementYears))
                {
                    throw ProblemException.ForField(
                        "until",
                        Translatable("Choose a day within the next {years} years.", MaxPostponementYears)
                    );
                }

                return await grain.PostponeAsync(DayEnds.ToInstant(day, TimeOnly.MinValue, timeZone));
            }
        );

    /// <param name="confirm">The slug, as typed by the user.</param>
    public Task<CampaignLifecycleView> AnonymiseCampaignAsync(Caller caller, string slug, string? confirm) =>
        EraseAsync(caller, TallyAudit.AnonymiseCampaign, slug, confirm, CampaignErasure.Anonymisation);

    /// <param name="confirm">The slug, as typed by the user.</param>
    public Task<CampaignLifecycleView> DeleteCampaignAsync(Caller caller, string slug, string? confirm) =>
        EraseAsync(caller, TallyAudit.DeleteCampaign, slug, confirm, CampaignErasure.Deletion);

    /// <summary>Creates a campaign with the settings of another. The caller must be allowed to create campaigns.</summary>
    public Task<CopiedCampaign> CopyCampaignAsync(Caller caller, string slug, CopyCampaignRequest request) =>
        actions.RunAsync(
            caller,
            TallyAudit.CopyCampaign,
            slug,
            Needs.Admin | Needs.AllCampaigns | Needs.AnyState,
            async _ =>
            {
                ProblemException.ThrowIfInvalid(request);
                var copy = TextRules.ToSlug(request.Name);
                var startDate = EntryRulesParser.ParseDate("startDate", request.StartDate ?? "");
                RouteValues.ThrowIfInvalidSlug(slug);
                var command = new CopyCampaign(slug, request.Name, startDate, request.WithReaders);
                return await grains.GetCampaignCopyGrain(copy).CopyAsync(command) switch
                {
                    CopyCampaignStatus.Copied => new CopiedCampaign(copy),
                    CopyCampaignStatus.SlugInUse => throw new ProblemException(TallyProblems.CampaignExists),
                    _ => throw new ProblemException(TallyProblems.CampaignUnknown),
                };
            },
            copied => $"{copied.Slug} from {slug}"
        );

    private Task<CampaignLifecycleView> EraseAsync(
        Caller caller,
        AuditAction action,
        string slug,
        string? confirm,
        CampaignErasure erasure
    ) =>
        ChangeAsync(caller, action, slug, Needs.AnyState, slug, grain =>
            confirm?.Trim() == slug
                ? grain.RequestErasureAsync(erasure)
                : throw ProblemException.ForField("confirm", Translatable("To confirm, enter “{slug}”.", slug))
        );

    private Task<CampaignLifecycleView> ChangeAsync(
        Caller caller,
        AuditAction action,
        string slug,
        Needs state,
        AuditDetails about,
        Func<ICampaignGrain, Task<CampaignLifecycle?>> change
    ) => actions.RunAsync(caller, action, slug, Needs.Admin | state, about, async _ =>
        {
            RouteValues.ThrowIfInvalidSlug(slug);
            var lifecycle = await change(grains.GetCampaignGrain(slug))
                ?? throw new ProblemException(TallyProblems.CampaignUnknown);
            return await ToViewAsync(slug, lifecycle);
        });

    private async Task<CampaignLifecycleView> ToViewAsync(string slug, CampaignLifecycle lifecycle)
    {
        var stage = lifecycle.Stage switch
        {
            CampaignStage.Anonymised when await IsPendingAsync(slug, CampaignErasure.Anonymisation) =>
                CampaignStage.Anonymising,
            CampaignStage.Deleted when await IsPendingAsync(slug, CampaignErasure.Deletion) => CampaignStage.Deleting,
            var stored => stored,
        };
        return new CampaignLifecycleView(stage, lifecycle.IsArchived, lifecycle.AnonymiseAt, lifecycle.PostponedUntil);
    }

    private async Task<bool> IsPendingAsync(string slug, CampaignErasure erasure) =>
        await erasures.FindAsync(CampaignErasureKinds.Get(erasure), slug, CancellationToken.None)
            is { CompletedAt: null };
}
