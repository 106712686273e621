namespace Actors.Api.Printing;

/// <summary>Handles "Nothing came out": cancels a print that has not begun, or asks staff for a refund.</summary>
internal sealed class MissingPrints(
    IGrainFactory grains,
    PrintRecords records,
    PrintOrders orders,
    RefundRequestStore requests,
    TimeProvider time
)
{
    /// <summary>Reports one print of a file as missing. The caller must be the owner. Idempotent.</summary>
    /// <exception cref="ProblemException">The print does not count, or too many requests are open.</exception>
    public async Task<MissingPrintOutcome> ReportAsync(
        PrintFileInfo file,
        Guid printId,
        CancellationToken cancellationToken
    )
    {
        var print = await FindAsync();
        if (print.Refund is { } status)
        {
            return new(IsCancelled: false, status);
        }

        await orders.CancelAsync(print, CancelScope.Waiting, cancellationToken);
        print = await FindAsync();
        if (print is { State: PrintState.Cancelled, Sheets: 0 })
        {
            return new(IsCancelled: true, Refund: null);
        }

        return print.IsCounted
            ? await RequestRefundAsync(print, cancellationToken)
            : throw new ProblemException(PrintProblems.PrintNotCounted);

        async Task<PrintRecord> FindAsync() =>
            await records.FindAsync(printId, cancellationToken) is { } found && found.File == file.Id
                ? found
                : throw new ProblemException(PrintProblems.PrintNotCounted);
    }

    private async Task<MissingPrintOutcome> RequestRefundAsync(PrintRecord print, CancellationToken cancellationToken)
    {
        var terminal = await grains.GetTerminalGrain(print.Terminal).GetAsync();
        var request = new RefundRequest(
            print.Id,
            print.File,
            print.Member!.Value,
            print.Terminal,
            print.Sheets + print.Held,
            print.At,
            time.GetUtcNow(),
            print.State,
            print.Reason,
            terminal.IsConnected,
            terminal.SeenAt,
            print.Fault ?? terminal.Printer?.Problem
        );
        var stored = await requests.AddAsync(request, cancellationToken);
        return stored is null
            ? throw new ProblemException(PrintProblems.TooManyRefundRequests)
            : new MissingPrintOutcome(IsCancelled: false, stored.Status);
    }
}

/// <summary>What became of a print that its owner reported as missing.</summary>
/// <param name="IsCancelled">Whether it was cancelled, so that nothing is charged.</param>
/// <param name="Refund">The status of the request for a refund, or null if the print was cancelled.</param>
public sealed record MissingPrintOutcome(bool IsCancelled, RefundStatus? Refund);
