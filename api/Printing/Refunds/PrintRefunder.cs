namespace Actors.Api.Printing;

/// <summary>Gives the sheets of a print back. A refund has the ID of its print, so it cannot happen twice.</summary>
internal sealed class PrintRefunder(IGrainFactory grains, PrintFileList list)
{
    /// <summary>Refunds a print. Returns false if no such print of this file is charged to anyone.</summary>
    public async Task<bool> TryRefundAsync(Guid file, Guid printId, CancellationToken cancellationToken)
    {
        var prints = await list.ListPrintsAsync([file], cancellationToken);
        var (print, _, released) = prints.FirstOrDefault(row => row.Print.Id == printId);
        if (print is not { Member: { } member })
        {
            return false;
        }

        // The released sheets return to the file's release, so that they cannot be spent on another file.
        return await grains.GetPrintQuotaGrain(member).GrantSheetsAsync(print.Id, print.Sheets - released);
    }
}
