using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Holds and stores a campaign's stage, from open to erased. Each campaign grain has its own.</summary>
/// <remarks>The lifecycle is stored in a table, because it outlives the grain state.</remarks>
internal sealed partial class LifecycleTracker(
    CampaignLifecycleStore lifecycles,
    ErasureStore erasures,
    CertificateSecrets secrets,
    TimeProvider time,
    ILogger<LifecycleTracker> logger
)
{
    private Grain _grain = null!;

    public CampaignLifecycle Current { get; private set; } = new();

    public bool IsClosed => Current.Stage != CampaignStage.Open;

    public CampaignErasure CurrentErasure =>
        Current.Stage >= CampaignStage.Deleting ? CampaignErasure.Deletion : CampaignErasure.Anonymisation;

    private string Slug => _grain.GetId();

    public async Task LoadAsync(Grain grain, CancellationToken cancellationToken)
    {
        _grain = grain;
        Current = await lifecycles.GetAsync(Slug, cancellationToken);
    }

    public Task<CampaignLifecycle> SetArchivedAsync(bool isArchived)
    {
        DateTimeOffset? archivedAt = isArchived ? Current.ArchivedAt ?? time.GetUtcNow() : null;
        return StoreAsync(Current with { IsArchived = isArchived, ArchivedAt = archivedAt });
    }

    public Task<CampaignLifecycle> PostponeAsync(DateTimeOffset until) =>
        StoreAsync(Current with { AnonymiseAt = null, PostponedUntil = until });

    public async Task ScheduleAsync(DateTimeOffset? anonymiseAt)
    {
        var isPostponed = anonymiseAt < Current.PostponedUntil;
        if (!IsClosed && !isPostponed)
        {
            await StoreAsync(Current with { AnonymiseAt = anonymiseAt });
        }
    }

    public bool HasCompleted(CampaignErasure erasure) => Current.Stage >= GetFinalStage(erasure);

    public async Task RequestErasureAsync(CampaignErasure erasure) =>
        await erasures.RequestAsync(CampaignErasureKinds.Get(erasure), Slug, CancellationToken.None);

    public Task BeginErasureAsync(CampaignErasure erasure) =>
        AdvanceStageAsync(erasure == CampaignErasure.Deletion ? CampaignStage.Deleting : CampaignStage.Anonymising);

    public Task CompleteErasureAsync(CampaignErasure erasure)
    {
        secrets.Forget(Slug);
        return AdvanceStageAsync(GetFinalStage(erasure));
    }

    private static CampaignStage GetFinalStage(CampaignErasure erasure) =>
        erasure == CampaignErasure.Deletion ? CampaignStage.Deleted : CampaignStage.Anonymised;

    private async Task AdvanceStageAsync(CampaignStage stage)
    {
        if (Current.Stage < stage)
        {
            await StoreAsync(Current with { Stage = stage, AnonymiseAt = null, PostponedUntil = null });
            LogStageReached(Slug, stage);
        }
    }

    private async Task<CampaignLifecycle> StoreAsync(CampaignLifecycle next)
    {
        if (next != Current)
        {
            await _grain.WriteOrDeactivateAsync(() => lifecycles.SaveAsync(Slug, next, CancellationToken.None));
            Current = next;
        }

        return next;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Campaign {Campaign} has reached the stage {Stage}.")]
    private partial void LogStageReached(string campaign, CampaignStage stage);
}
