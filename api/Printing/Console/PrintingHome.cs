using Actors.Api.Printing;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Printing;

/// <summary>Reads the print terminals for the home page.</summary>
internal sealed class PrintingHome(TerminalService terminals, RefundService refunds, TerminalNames names)
    : IHomeContributor
{
    public ProductModule Product => PrintingGrainModule.Product;

    public async Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken)
    {
        var known = await names.LoadAllAsync(cancellationToken);
        return new SetupStep(
            Translatable("Add your first print terminal"),
            Translatable("Pair a computer beside your printer, then choose who may print."),
            TranslatableIn("set-up step", "Add"),
            "/console/print/terminals",
            IsDone: known.Keys.Any(id => !SampleIds.IsSample(id)),
            IsOptional: true
        )
        {
            AddsData = true,
        };
    }

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken)
    {
        var openRequests = caller.HasScope(PrintScopes.FileService)
            ? await refunds.CountOpenRequestsAsync(caller, cancellationToken)
            : 0;
        if (!caller.HasScope(PrintScopes.TerminalService))
        {
            return openRequests > 0 ? new PrintingToday(Terminals: [], openRequests) : null;
        }

        return new PrintingToday(await terminals.ListTerminalsAsync(caller, cancellationToken), openRequests);
    }

    public IEnumerable<Finding> CondenseFindings(IEnumerable<Finding> findings, Today today)
    {
        // The converter matters only to users who manage a terminal to print on.
        if (today.Find<PrintingToday>() is not { HasRealTerminal: true })
        {
            return findings.Where(finding => finding.Subject is not PrintingSubjects.Converter);
        }

        // A user who manages the terminals already has an item for each printer fault.
        var showsTerminals = today.Find<PrintingToday>() is { Terminals.Count: > 0 };
        return CombineConverterFindings(
            findings.Where(finding => finding.Subject is not PrintingSubjects.Terminals || !showsTerminals)
        );
    }

    /// <summary>Replaces several findings about the converter with one. The status page lists each of them.</summary>
    public static List<Finding> CombineConverterFindings(IEnumerable<Finding> findings)
    {
        var all = findings.ToList();
        if (all.Count(finding => finding.Subject is PrintingSubjects.Converter) < 2)
        {
            return all;
        }

        var summary = Findings.Create(
            PrintingSubjects.Converter,
            FindingLevel.Warning,
            Translatable("Some documents cannot be printed correctly."),
            Translatable("The status page lists the packages that the converter lacks.")
        );
        return [.. all.Where(finding => finding.Subject is not PrintingSubjects.Converter), summary];
    }
}
