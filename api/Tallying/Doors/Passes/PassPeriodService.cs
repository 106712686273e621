namespace Actors.Api.Tallying.Doors;

/// <summary>Gives a ticket type's period to the certificates that were issued before the type had one.</summary>
internal sealed class PassPeriodService(
    Tickets tickets,
    PassStore store,
    EntryRulesLookup rules,
    CampaignActions actions
)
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
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await store.CountEndlessAsync(slug, type, cancellationToken);
    }

    /// <summary>Changes the next batch of certificates.</summary>
    public Task<AppliedPeriod> ApplyPeriodAsync(Caller caller, string slug, string type) =>
        actions.RunAsync(
            caller,
            TallyAudit.ApplyPeriod,
            slug,
            Needs.Write | Needs.Exists | Needs.Editable,
            type,
            async _ =>
            {
                if ((await rules.GetCurrentAsync(slug)).FindType(type)?.ValidFor is null)
                {
                    throw new ProblemException(PassProblems.NoPeriod);
                }

                ActorContext.SetOperation(ParentOperation.BulkAction);
                var command = new PassCommand(PassAction.ApplyPeriod);
                var changed = 0;
                var endless = await store.ListEndlessAsync(slug, type, BatchSize, CancellationToken.None);
                foreach (var ids in endless.Chunk(MaxConcurrency))
                {
                    var statuses = await Task.WhenAll(ids.Select(id => tickets.ChangePassAsync(slug, id, command)));
                    changed += statuses.Count(status => status == PassStatus.Saved);
                }

                return new AppliedPeriod(changed, await store.CountEndlessAsync(slug, type, CancellationToken.None));
            }
        );
}
