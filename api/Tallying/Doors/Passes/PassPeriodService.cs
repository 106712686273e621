namespace Actors.Api.Tallying.Doors;

/// <summary>Gives a ticket type's period to the certificates that were issued before the type had one.</summary>
internal sealed class PassPeriodService(IGrainFactory grains, PassStore store, EntryRulesLookup rules, AuditTrail audit)
{
    private const int BatchSize = 1_000;
    private const int MaxConcurrency = 32;

    public async Task<long> CountEndlessAsync(
        Caller caller,
        string slug,
        string type,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        return await store.CountEndlessAsync(slug, type, cancellationToken);
    }

    /// <summary>Changes the next batch of certificates.</summary>
    public Task<AppliedPeriod> ApplyPeriodAsync(Caller caller, string slug, string type) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, type, async () =>
        {
            CampaignChecks.EnsureEditable((await grains.GetCampaignOrThrowAsync(slug)).Lifecycle);
            if ((await rules.GetCurrentAsync(slug)).FindType(type)?.ValidFor is null)
            {
                throw new ProblemException(PassProblems.NoPeriod);
            }

            var command = new PassCommand(PassAction.ApplyPeriod);
            var changed = 0;
            var endless = await store.ListEndlessAsync(slug, type, BatchSize, CancellationToken.None);
            foreach (var ids in endless.Chunk(MaxConcurrency))
            {
                var statuses = await Task.WhenAll(
                    ids.Select(id => grains.GetCertificateGrain(id).ChangePassAsync(slug, command))
                );
                changed += statuses.Count(status => status == PassStatus.Saved);
            }

            return new AppliedPeriod(changed, await store.CountEndlessAsync(slug, type, CancellationToken.None));
        });
}
