using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Applies the retention rules for members and their history. <see cref="FileCleanUp"/> runs it.</summary>
internal sealed class MemberCleanUp(
    FormerMemberCleanUp formerMembers,
    MemberDataStore data,
    PrinterStore printers,
    PrinterEraser printerEraser,
    MailCodeStore codes,
    PrintLedger prints,
    QuotaStore quotas,
    JobReleaseStore releases,
    RefundRequestStore refundRequests,
    MemberImportStore imports,
    RetentionPeriods retention
)
{
    public Task RunAsync(CancellationToken cancellationToken)
    {
        return FanOut.RunStepsAsync(
            [
                () => formerMembers.RequestMissedErasuresAsync(cancellationToken),
                () => ApplyAsync(PrintRetention.History, prints.AnonymiseOldAsync),
                () => ApplyAsync(PrintRetention.History, quotas.DeleteOldGrantsAsync),
                () => ApplyAsync(PrintRetention.History, refundRequests.DeleteOldAsync),
                () => releases.DeleteExpiredAsync(cancellationToken),
                () => ApplyAsync(PrintRetention.MailCodes, codes.DeleteOldAsync),
                () => ApplyAsync(PrintRetention.Imports, imports.DeleteOldAsync),
                () => ApplyAsync(PrintRetention.Printers, EraseUnusedPrintersAsync),
                () => ApplyAsync(PrintRetention.Members, formerMembers.EraseInactiveMembersAsync),
                () => ApplyAsync(PrintRetention.Members, (_, token) => formerMembers.EraseFormerMembersAsync(token)),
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

    private async Task EraseUnusedPrintersAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var page = await printers.ListUnusedAsync(before, after: "", cancellationToken);
        while (!page.IsEmpty)
        {
            await printerEraser.EraseAsync(page, cancellationToken);
            page = await printers.ListUnusedAsync(before, page[^1].Id, cancellationToken);
        }
    }

    /// <summary>Erases the printers that have no member, even while the member's files still exist.</summary>
    private async Task ErasePrintersOfFormerMembersAsync(CancellationToken cancellationToken)
    {
        var ids = await data.ListFormerIdsAsync(cancellationToken);
        await printerEraser.EraseAsync(await printers.ListAsync(ids, cancellationToken), cancellationToken);
    }
}
