using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Printing;

/// <summary>Reports the print terminals whose printers have a fault.</summary>
internal sealed class TerminalStatusCheck(PrinterFaults faults) : StatusCheck(order: 920, PrintingGrainModule.Product)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored.With(new TerminalFaults(await faults.ListAsync(cancellationToken)));

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        stored.Get<TerminalFaults>().PrinterFaults.Select(DescribePrinterFault);

    private static Finding DescribePrinterFault(PrinterFault fault)
    {
        var problem = (object?)PrinterFaultTexts.Find(fault.Problem) ?? fault.Problem;
        var remedy =
            fault.Problem is PrinterFaultTexts.OldLauncher
                ? Translatable("Install the current launcher on the terminal, and restart it. See the kiosk guide.")
                : Translatable("Check its printer. This warning disappears when the printer works again.");
        return Findings.Create(
            PrintingSubjects.Terminals,
            Warning,
            Translatable("The print terminal “{name}” reports a fault: {problem}.", fault.Name, problem),
            remedy
        );
    }
}

/// <summary>The faults of print terminals, as a part of <see cref="StoredStatus"/>.</summary>
/// <param name="PrinterFaults">The print terminals whose printers have a fault.</param>
internal sealed record TerminalFaults(IReadOnlyList<PrinterFault> PrinterFaults);
