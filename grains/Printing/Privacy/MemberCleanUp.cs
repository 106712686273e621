using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Applies the retention rules for members and their history. <see cref="FileCleanUp"/> runs it.</summary>
internal sealed class MemberCleanUp(
    MemberDirectory members,
    MemberDataStore data,
    MemberEraser eraser,
    FileExpiryStore expiries,
    PrinterStore printers,
    PrinterEraser printerEraser,
    MailCodeStore codes,
    PrintLog printLog,
    QuotaStore quotas,
    ErasureStore erasures,
    RetentionPeriods retention
)
{
    private const int MembersPerBatch = 500;

    public Task RunAsync(CancellationToken cancellationToken)
    {
        return FanOut.RunStepsAsync(
            [
                () => RequestMissedErasuresAsync(cancellationToken),
                () => ApplyAsync(PrintRetention.History, printLog.AnonymiseOldAsync),
                () => ApplyAsync(PrintRetention.History, quotas.DeleteOldGrantsAsync),
                () => ApplyAsync(PrintRetention.MailCodes, codes.DeleteOldAsync),
                () => ApplyAsync(PrintRetention.Printers, EraseUnusedPrintersAsync),
                () => ApplyAsync(PrintRetention.Members, EraseInactiveMembersAsync),
                () => ApplyAsync(PrintRetention.Members, (_, token) => EraseFormerMembersAsync(token)),
                () => ErasePrintersOfFormerMembersAsync(cancellationToken),
            ],
            cancellationToken
        );

        async Task ApplyAsync(RetentionRule rule, Func<DateTimeOffset, CancellationToken, Task> delete)
        {
            var cutoff = await retention.GetCutoffAsync(rule, cancellationToken);
            await delete(cutoff, cancellationToken);
        }
    }

    private async Task RequestMissedErasuresAsync(CancellationToken cancellationToken)
    {
        foreach (var id in await data.ListDeletedIdsAsync(cancellationToken))
        {
            await erasures.RequestAsync(MemberDataHandler.KindName, $"{id}", cancellationToken);
        }
    }

    private async Task EraseUnusedPrintersAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var page = await printers.ListUnusedAsync(before, after: "", cancellationToken);
        while (!page.IsEmpty)
        {
            await printerEraser.EraseAsync(page, cancellationToken);
            page = await printers.ListUnusedAsync(before, page[^1].Id, cancellationToken);
        }
    }

    private async Task EraseInactiveMembersAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        while (await members.DeleteInactiveAsync(before, MembersPerBatch, cancellationToken) is [_, ..] ids)
        {
            await EraseAsync(ids, cancellationToken);
        }
    }

    /// <summary>
    /// Erases the limits and printers that have no member, which an import or an interrupted run left behind. It waits
    /// until the files have expired, because their PINs still work.
    /// </summary>
    private async Task EraseFormerMembersAsync(CancellationToken cancellationToken)
    {
        foreach (var ids in (await data.ListFormerIdsAsync(cancellationToken)).Chunk(MembersPerBatch))
        {
            var pins = await expiries.ListOwnedPinsAsync(ids, limit: int.MaxValue, cancellationToken);
            if (ids.Except(pins.Select(pin => pin.Member)).ToImmutableArray() is [_, ..] withoutFiles)
            {
                await EraseAsync(withoutFiles, cancellationToken);
            }
        }
    }

    /// <summary>Erases the printers that have no member, even while the member's files still exist.</summary>
    private async Task ErasePrintersOfFormerMembersAsync(CancellationToken cancellationToken)
    {
        var ids = await data.ListFormerIdsAsync(cancellationToken);
        await printerEraser.EraseAsync(await printers.ListAsync(ids, cancellationToken), cancellationToken);
    }

    private async Task EraseAsync(ImmutableArray<long> ids, CancellationToken cancellationToken)
    {
        while (!await eraser.EraseAsync(ids, cancellationToken))
        {
            cancellationToken.ThrowIfCancellationRequested();
        }
    }
}
