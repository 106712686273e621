namespace Actors.Tallying;

// This part archives and erases the campaign. The lifecycle is stored in a table, because it outlives the grain state.
internal sealed partial class CampaignGrain
{
    private CampaignLifecycle _lifecycle = new();

    private bool IsClosed => _lifecycle.Stage != CampaignStage.Open;

    private CampaignErasure CurrentErasure =>
        _lifecycle.Stage >= CampaignStage.Deleting ? CampaignErasure.Deletion : CampaignErasure.Anonymisation;

    public async Task<CampaignLifecycle?> SetArchivedAsync(bool isArchived) =>
        _savedState is null ? null : await StoreLifecycleAsync(_lifecycle with { IsArchived = isArchived });

    public async Task<CampaignLifecycle?> PostponeAsync(DateTimeOffset until) =>
        _savedState is null
            ? null
            : await StoreLifecycleAsync(_lifecycle with { AnonymiseAt = null, PostponedUntil = until });

    public async Task ScheduleAsync(DateTimeOffset? anonymiseAt)
    {
        var isPostponed = anonymiseAt < _lifecycle.PostponedUntil;
        if (!IsClosed && !isPostponed)
        {
            await StoreLifecycleAsync(_lifecycle with { AnonymiseAt = anonymiseAt });
        }
    }

    public async Task AnonymiseIfDueAsync()
    {
        if (_lifecycle.AnonymiseAt <= time.GetUtcNow())
        {
            await RequestErasureAsync(CampaignErasure.Anonymisation);
        }
    }

    public async Task<CampaignLifecycle?> RequestErasureAsync(CampaignErasure erasure)
    {
        if (_savedState is null && !IsClosed)
        {
            return null;
        }

        if (_lifecycle.Stage < GetFinalStage(erasure))
        {
            // The request comes first. After a crash in between, the erasure job closes the campaign.
            await erasures.RequestAsync(CampaignErasureKinds.Get(erasure), Slug, CancellationToken.None);
            await CloseAsync(erasure);
        }

        return _lifecycle;
    }

    public async Task<CampaignErasure> CloseAsync(CampaignErasure erasure)
    {
        await AdvanceStageAsync(
            erasure == CampaignErasure.Deletion ? CampaignStage.Deleting : CampaignStage.Anonymising
        );
        await GrainFactory.GetEntryRulesGrain(Slug).CloseAsync();
        if (_savedState is not null && CurrentErasure == CampaignErasure.Anonymisation)
        {
            // Count all scans while they still have their gates.
            await UpdateCountsAsync();
        }

        return CurrentErasure;
    }

    public async Task<bool> CompleteErasureAsync(CampaignErasure erasure)
    {
        if (!IsClosed || erasure != CurrentErasure)
        {
            return false;
        }

        if (erasure == CampaignErasure.Deletion)
        {
            await DeleteStateAsync();
        }
        else if (_savedState is { } campaign)
        {
            await AnonymiseStateAsync(campaign);
        }

        secrets.Forget(Slug);
        await AdvanceStageAsync(GetFinalStage(erasure));
        return true;
    }

    private static CampaignStage GetFinalStage(CampaignErasure erasure) =>
        erasure == CampaignErasure.Deletion ? CampaignStage.Deleted : CampaignStage.Anonymised;

    /// <remarks>
    /// The keys are replaced, because the UUIDs of imported attendees are derived from the first key and an email
    /// address or a name. With that key, one could still test whether a given person attended.
    /// </remarks>
    private async Task AnonymiseStateAsync(CampaignState campaign)
    {
        await UpdateCountsAsync();
        await this.StoreAsync(counts, _scanCounter.ToState());
        var key = CreateKey() with { CreatedAt = campaign.Keys[0].CreatedAt };
        var doors = campaign.Doors is { } former ? former with { Gates = null } : null;
        await StoreAsync(campaign with { Keys = [key], Doors = doors });
    }

    private async Task DeleteStateAsync()
    {
        await GrainFactory.GetEntryRulesGrain(Slug).DeleteAsync();
        await this.ClearIfStoredAsync(state);
        ApplyState(stored: null);
        _scanCounter = new CampaignScanCounter(stored: null);
        await this.ClearIfStoredAsync(counts);
        await campaigns.DeleteCampaignAsync(Slug, CancellationToken.None);
    }

    private async Task AdvanceStageAsync(CampaignStage stage)
    {
        if (_lifecycle.Stage < stage)
        {
            await StoreLifecycleAsync(_lifecycle with { Stage = stage, AnonymiseAt = null, PostponedUntil = null });
            LogStageReached(Slug, stage);
        }
    }

    private async Task<CampaignLifecycle> StoreLifecycleAsync(CampaignLifecycle next)
    {
        if (next != _lifecycle)
        {
            await this.WriteOrDeactivateAsync(() => lifecycles.SaveAsync(Slug, next, CancellationToken.None));
            _lifecycle = next;
        }

        return next;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Campaign {Campaign} has reached the stage {Stage}.")]
    private partial void LogStageReached(string campaign, CampaignStage stage);
}
