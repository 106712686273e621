namespace Actors.Api.Tallying.Sources;

/// <summary>Revokes or deletes many tickets. An action outlasts its request, and can be repeated.</summary>
internal sealed class WithdrawalService(
    Tickets tickets,
    TicketUsageStore usages,
    TicketDeleter deleter,
    AttendeeListReader lists,
    AttendeeSearchService attendees,
    BulkLimiter limiter,
    CampaignActions actions
)
{
    private const int MaxTickets = 200_000;

    private const int BatchSize = 200;

    private static readonly ParallelOptions s_parallel = new() { MaxDegreeOfParallelism = FanOut.DefaultLimit };

    public static Needs GetNeeds(Withdrawal action) => action is Withdrawal.Delete ? Needs.Admin : Needs.Write;

    /// <summary>Returns the attendees who match a search and filters, on all pages.</summary>
    public async Task<IReadOnlyList<Guid>> ListMatchingAsync(
        Caller caller,
        string slug,
        string? search,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        // The list itself recognises a search for a code.
        var page = await attendees.ListCertificatesAsync(
            caller,
            slug,
            new ListQuery(search),
            filters,
            cancellationToken
        );
        if (page.Total == page.Items.Count)
        {
            return [.. page.Items.Select(line => line.Id)];
        }

        var filter = await lists.CreateFilterAsync(caller, slug, filters);
        return await usages.ListMatchingAsync(slug, search, filter, cancellationToken);
    }

    public async Task<WithdrawalReport> PreviewAsync(
        Caller caller,
        string slug,
        Withdrawal action,
        IReadOnlyCollection<Guid> ids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, GetNeeds(action) | Needs.Exists | Needs.Open);
        return await RunAsync(caller, slug, action, ids, Task.FromResult, cancellationToken);
    }

    public Task<WithdrawalReport> RevokeTicketsAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> ids,
        IProgress<int>? progress
    ) =>
        actions.RunAsync(
            caller,
            slug,
            GetNeeds(Withdrawal.Revoke) | Needs.Exists | Needs.Open,
            $"{ids.Count} tickets",
            _ => WithdrawAsync(caller, slug, Withdrawal.Revoke, ids, progress)
        );

    public Task<WithdrawalReport> DeleteTicketsAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> ids,
        IProgress<int>? progress
    ) =>
        actions.RunAsync(
            caller,
            slug,
            GetNeeds(Withdrawal.Delete) | Needs.Exists | Needs.Open,
            $"{ids.Count} tickets",
            _ => WithdrawAsync(caller, slug, Withdrawal.Delete, ids, progress)
        );

    private static bool Applies(Withdrawal action, TicketUsage usage) =>
        usage is { IsReplaced: false, Ticket: var ticket }
        && (!ticket.Revoked || (action is Withdrawal.Delete && !ticket.Erased));

    /// <param name="progress">Receives the number of tickets that are withdrawn so far.</param>
    private Task<WithdrawalReport> WithdrawAsync(
        Caller caller,
        string slug,
        Withdrawal action,
        IReadOnlyCollection<Guid> ids,
        IProgress<int>? progress
    )
    {
        var count = 0;
        return RunAsync(caller, slug, action, ids, ApplyAsync, CancellationToken.None);

        async Task<HashSet<Guid>> ApplyAsync(HashSet<Guid> batch)
        {
            var done = action is Withdrawal.Delete ? await DeleteAsync(slug, batch) : await RevokeAsync(slug, batch);
            count += done.Count;
            progress?.Report(count);
            return done;
        }
    }

    /// <param name="apply">Withdraws a batch, and returns the tickets for which that succeeded.</param>
    private async Task<WithdrawalReport> RunAsync(
        Caller caller,
        string slug,
        Withdrawal action,
        IReadOnlyCollection<Guid> ids,
        Func<HashSet<Guid>, Task<HashSet<Guid>>> apply,
        CancellationToken cancellationToken
    )
    {
        if (ids.Count > MaxTickets)
        {
            throw ProblemException.ForField(
                "$",
                Translatable(
                    "Select at most {max} attendees at a time. Use the filters or the search to narrow the list.",
                    MaxTickets
                )
            );
        }

        using var lease = await limiter.AcquireAsync(caller, rows: 0, cancellationToken);
        var report = new WithdrawalReport(Count: 0, Scanned: 0, Mailed: 0, Skipped: 0);
        foreach (var batch in ids.Distinct().Chunk(BatchSize))
        {
            var found = await usages.ReadAsync(slug, batch, cancellationToken);
            var done = await apply([.. found.Keys.Where(id => Applies(action, found[id]))]);
            report = new(
                report.Count + done.Count,
                report.Scanned + done.Count(id => found[id].Passages > 0),
                report.Mailed + done.Count(id => found[id].WasSent),
                report.Skipped + batch.Length - done.Count
            );
        }

        return report;
    }

    private async Task<HashSet<Guid>> RevokeAsync(string slug, HashSet<Guid> ids)
    {
        await Parallel.ForEachAsync(ids, s_parallel, async (id, _) => await tickets.RevokeAsync(slug, id));
        return ids;
    }

    private async Task<HashSet<Guid>> DeleteAsync(string slug, HashSet<Guid> ids)
    {
        // Earlier codes go first. After an interruption, only the current ones can be selected again.
        var replaced = await usages.ListReplacedAsync(ids, CancellationToken.None);
        await deleter.DeleteAsync(slug, replaced, unusedRevision: null, CancellationToken.None);
        return await deleter.DeleteAsync(slug, ids, unusedRevision: null, CancellationToken.None);
    }
}
