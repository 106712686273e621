namespace Actors.Printing;

/// <summary>Erases what is stored about members who are no longer in the list.</summary>
internal sealed class MemberEraser(
    MemberFiles files,
    TerminalIndex terminals,
    PrinterStore printers,
    PrinterEraser printerEraser,
    MemberDataStore data,
    IGrainFactory grains
)
{
    private const int MaxConcurrency = 8;

    /// <summary>Does a few seconds of the erasure. Returns false if it must be called again.</summary>
    public async Task<bool> EraseAsync(ImmutableArray<long> members, CancellationToken cancellationToken)
    {
        // Files and jobs come first, because printing them would add to the history again.
        if (!await files.DeleteAsync(members, cancellationToken))
        {
            return false;
        }

        // A job can outlive its file and its records, so every terminal is asked.
        await terminals.ForEachAsync(
            terminal => grains.GetTerminalGrain(terminal).CancelJobsOfAsync(members),
            cancellationToken
        );
        await printerEraser.EraseAsync(await printers.ListAsync(members, cancellationToken), cancellationToken);
        await FanOut.RunAndCountAsync(
            members,
            MaxConcurrency,
            async member =>
            {
                await grains.GetPrintQuotaGrain(member).EraseAsync();
                return true;
            },
            cancellationToken
        );
        await data.EraseAsync(members, cancellationToken);
        return true;
    }
}
