using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Runs the domain's import steps for an authorised caller, and reports their failures as problems.</summary>
internal sealed class ImportSteps(
    IGrainFactory grains,
    ImportPlanLoader loader,
    ImportWriter writer,
    ReplacementService replacements,
    CampaignActions actions
)
{
    private static readonly Problem s_undone = new(
        "import_undone",
        409,
        Translatable("The import was stopped by an undo. Undo it once more to take back its last rows.")
    );

    public async Task<ImportPlan> PlanAsync(
        CampaignAccess access,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var mayShowTickets = access.Caller.HasScope(TallyScopes.Read, access.Slug);
            return await loader.PlanAsync(access.Slug, table, mayShowTickets, cancellationToken)
                ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        }
        catch (TooManyTicketsException)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "The quantities add up to more than {max} tickets. Split the file.",
                    QuantityColumn.MaxPerFile
                )
            );
        }
        catch (PlanTooLargeException exception)
        {
            throw new ProblemException(
                Problem.TooLarge,
                Translatable(
                    "In an event with {tickets} tickets, the server has the memory for {max} rows of this file. "
                        + "Split the file, or ask your administrator to give the server more memory.",
                    exception.TicketCount,
                    exception.MaxRows
                )
            );
        }
    }

    public async Task AddTicketTypesAsync(string slug, TicketType[] types)
    {
        var outcome = await grains.GetEntryRulesGrain(slug).ChangeAsync(new EntryRulesChange(TypesToAdd: types));
        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }
    }

    /// <exception cref="ProblemException">An outage or an undo interrupted the import.</exception>
    public async Task<ImportPlan> ApplyAsync(CampaignAccess access, Guid id, ImportPlan plan, IProgress<int>? progress)
    {
        var supervisor = new ImportSupervisor(access, progress, replacements, actions);
        try
        {
            return await BulkInterruptions.ExplainAsync(() => writer.ApplyAsync(access.Slug, id, plan, supervisor));
        }
        catch (ImportUndoneException)
        {
            throw new ProblemException(s_undone);
        }
    }
}
