namespace Actors.Api.Tallying.Sources;

/// <summary>Revokes or deletes many tickets. An action finishes even after a crash, and can be repeated.</summary>
internal sealed class WithdrawalService(
    TicketUsageStore usages,
    BulkActionClient client,
    AttendeeListReader lists,
    AttendeeSearchService attendees,
    BulkLimiter limiter,
    CampaignActions actions
)
{
    private const int MaxTickets = 200_000;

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
        EnsureWithinLimit(ids.Count);
        using var lease = await limiter.AcquireAsync(caller, rows: 0, cancellationToken);
        var items = new List<BulkItem>();
        foreach (var batch in ids.Distinct().Chunk(BulkWriteSize.Small))
        {
            var found = await usages.ReadAsync(slug, batch, cancellationToken);
            items.AddRange(
                batch.Select(id => BulkRules.DecideWithdrawal(GetKind(action), id, found.GetValueOrDefault(id)))
            );
        }

        return CreateReport(items);
    }

    public async Task<WithdrawalReport> WithdrawAsync(
        Caller caller,
        string slug,
        Withdrawal action,
        IReadOnlyCollection<Guid> ids,
        IProgress<WorkProgress>? progress
    )
    {
        var (access, started) = await StartAsync(caller, slug, action, ids);
        var items = await client.WaitAsync(access, started, progress);
        await client.DismissOrThrowAsync(started, items);
        return CreateReport(items);
    }

    private static BulkActionKind GetKind(Withdrawal action) =>
        action is Withdrawal.Delete ? BulkActionKind.Delete : BulkActionKind.Revoke;

    private static WithdrawalReport CreateReport(List<BulkItem> items) =>
        new(
            items.Count(item => item.Outcome is BulkOutcome.Done),
            items.Count(item => item.WasScanned is true),
            items.Count(item => item.WasMailed is true),
            items.Count(item => item.Outcome is not BulkOutcome.Done)
        );

    private static void EnsureWithinLimit(int count)
    {
        if (count > MaxTickets)
        {
            throw ProblemException.ForField(
                "$",
                Translatable(
                    "Select at most {max} attendees at a time. Use the filters or the search to narrow the list.",
                    MaxTickets
                )
            );
        }
    }

    /// <summary>Skips replaced certificates now, so that the action can recognise a later replacement.</summary>
    /// <remarks>In the order of their changes, the tickets of a batch share the pages of their tables.</remarks>
    private async Task<List<BulkItem>> SelectAsync(IReadOnlyCollection<Guid> ids)
    {
        var found = new List<SelectedTicket>(ids.Count);
        foreach (var batch in ids.Distinct().Chunk(BulkWriteSize.MaxConcurrentCalls))
        {
            found.AddRange(await usages.ListSelectedAsync(batch, CancellationToken.None));
        }

        return
        [
            .. found
                .OrderBy(ticket => ticket.Change)
                .Select(ticket => new BulkItem(
                    ticket.Certificate,
                    ticket.IsReplaced ? BulkOutcome.Unchanged : BulkOutcome.Pending
                )),
            .. ids.Except(found.Select(ticket => ticket.Certificate)).Select(id => new BulkItem(id)),
        ];
    }

    private Task<(CampaignAccess Access, BulkAction Action)> StartAsync(
        Caller caller,
        string slug,
        Withdrawal action,
        IReadOnlyCollection<Guid> ids
    ) =>
        actions.RunAsync(
            caller,
            action is Withdrawal.Delete ? TallyAudit.DeleteTickets : TallyAudit.RevokeTickets,
            slug,
            GetNeeds(action) | Needs.Exists | Needs.Open,
            TallyAuditWords.Tickets(ids.Count),
            async access =>
            {
                EnsureWithinLimit(ids.Count);
                using var lease = await limiter.AcquireAsync(caller, rows: 0, CancellationToken.None);
                var selection = await SelectAsync(ids);
                return (access, await client.StartAsync(slug, new(GetKind(action)), selection));
            }
        );
}
