namespace Actors.Tallying.Sources;

/// <summary>Stores the tickets, scans and problems of some orders. An unchanged order causes no write.</summary>
internal sealed class ShopOrderWriter(
    ShopOrderPlanner planner,
    ShopTicketStore store,
    BookingWriter bookings,
    ShopScanReceiver scans
)
{
    /// <returns>Whether a ticket was added or changed.</returns>
    public async Task<bool> WriteAsync(ShopOrderBatch batch, CancellationToken cancellationToken)
    {
        if (batch.Orders.Count == 0)
        {
            return false;
        }

        ActorContext.Set(new Actor(ActorKind.Shop, Via: ParentOperation.Import));
        var link = batch.Link;
        var planned = await planner.PlanAsync(batch, cancellationToken);
        var changed = planned.Where(ticket => ticket.Merge?.Edit is not null).Select(ticket => ticket.Merge!).ToList();
        await store.SaveAsync(link, changed.ConvertAll(merge => merge.RowBeforeEdit), cancellationToken);

        // A rejected release needs no handling, because the transfer is then rejected for the same reason.
        var releases = changed.Select(merge => merge.Release).OfType<BookedTicketEdit>().ToList();
        await bookings.SaveEachAsync(link.Campaign, releases, cancellationToken);
        var rejected = await bookings.SaveEachAsync(
            link.Campaign,
            changed.ConvertAll(merge => merge.Edit!),
            cancellationToken
        );
        if (rejected.Values.Any(status => status is SaveCertificateStatus.Changed or SaveCertificateStatus.Revoked))
        {
            // Staff changed a ticket just now. The page is read and merged again.
            throw new ShopException(ShopFailure.Interrupted);
        }

        var existing = planned.FindAll(ticket =>
            ticket.Match.Current is { Ticket.Deleted: false } || (ticket.Merge is not null && IsAccepted(ticket))
        );
        await store.SaveAsync(
            link,
            [.. existing.Where(IsAccepted).Select(ticket => ticket.FindChangedRow()).OfType<ShopTicketRow>()],
            cancellationToken
        );
        await store.ReplaceProblemsAsync(
            link.Campaign,
            batch.Orders.Select(order => ShopOrderTranslator.Clean(order.Code)),
            [
                .. ListProblems(batch, planned, rejected)
                    .DistinctBy(problem => problem.OrderCode, StringComparer.Ordinal),
            ],
            cancellationToken
        );
        await scans.ReceiveAsync(
            link,
            existing.ConvertAll(ticket => new LinkedShopTicket(ticket.Match.Ticket, ticket.Match.CertificateId)),
            cancellationToken
        );
        return changed.Count > rejected.Count;

        bool IsAccepted(PlannedShopTicket ticket) => !rejected.ContainsKey(ticket.Match.CertificateId);
    }

    private static IEnumerable<ShopOrderProblem> ListProblems(
        ShopOrderBatch batch,
        List<PlannedShopTicket> planned,
        IReadOnlyDictionary<Guid, SaveCertificateStatus> rejected
    )
    {
        foreach (var order in batch.Orders.Where(order => order.IsUnreadable))
        {
            yield return new(ShopOrderTranslator.Clean(order.Code), ShopProblemKind.Invalid);
        }

        foreach (var ticket in planned)
        {
            var problem = rejected.GetValueOrDefault(ticket.Match.CertificateId, SaveCertificateStatus.Saved) switch
            {
                SaveCertificateStatus.Saved => ticket.Problem,
                SaveCertificateStatus.BarcodeTaken => ShopProblemKind.BarcodeTaken,
                _ => ShopProblemKind.Invalid,
            };
            if (problem is { } kind)
            {
                yield return new(ShopOrderTranslator.Clean(ticket.OrderCode), kind);
            }
        }
    }
}
