namespace Actors.Tallying.Sources;

/// <summary>Stores which certificate stands for each of a shop's tickets, and the orders that have a problem.</summary>
internal sealed class ShopTicketStore(Tables tables)
{
    private const string Columns = "ticket_id, certificate, is_adopted, baseline, person";
    private const int RemovalBatchSize = 250;

    private string WantedTextSql => $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted text")}";

    public static SqlStatement[] Unsubscribe(string campaign) =>
        [
            ConnectedShops.Remove(campaign),
            new("DELETE FROM tally_shop_problem WHERE campaign = @campaign", new { campaign }),
        ];

    /// <summary>Returns the statement that forgets the hashes of a certificate's personal details.</summary>
    public static SqlStatement ErasePerson(Guid certificate) =>
        new("UPDATE tally_shop_ticket SET person = NULL WHERE certificate = @certificate", new { certificate });

    public async Task SubscribeAsync(string campaign, string source, CancellationToken cancellationToken) =>
        await tables.WriteAsync([ConnectedShops.Add(campaign, source)], cancellationToken);

    public async Task UnsubscribeAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(Unsubscribe(campaign), cancellationToken);

    public ValueTask<ImmutableArray<ShopTicketRow>> ListAsync(
        ShopLink link,
        IEnumerable<string> ticketIds,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ShopTicketRow>(
            $"""
            SELECT {Columns} FROM tally_shop_ticket
            WHERE campaign = @Campaign AND source = @Source AND ticket_id IN ({WantedTextSql})
            """,
            new
            {
                link.Campaign,
                link.Source,
                ids = ToJson(ticketIds),
            },
            cancellationToken
        );

    /// <summary>Returns those of the certificates that already stand for a ticket of this source.</summary>
    public ValueTask<ImmutableArray<Guid>> ListLinkedAsync(
        string source,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM {tables.JsonRowsSql("@ids", "wanted uuid")} CROSS JOIN tally_shop_ticket
            WHERE certificate = wanted AND source = @source
            """,
            new { source, ids = ToJson(certificates) },
            cancellationToken
        );

    /// <summary>Returns, for each booking, the rows of the tickets that are in it, or were until a transfer.</summary>
    public async Task<ILookup<Guid, ShopTicketRow>> ListByBookingAsync(
        ShopLink link,
        IEnumerable<Guid> bookings,
        CancellationToken cancellationToken
    )
    {
        var tickets = await tables.ListAsync<BookedRow>(
            $"""
            SELECT DISTINCT c.booking, {ShopScanStore.GetTicketIdSql("c.certificate")} AS ticket_id
            FROM {tables.JsonRowsSql("@ids", "wanted uuid")} CROSS JOIN tally_certificate c
            WHERE c.campaign = @Campaign AND c.booking = wanted
            """,
            new
            {
                link.Campaign,
                source = link.Source,
                ids = ToJson(bookings.Distinct()),
            },
            cancellationToken
        );
        var ids = tickets.Select(ticket => ticket.TicketId).OfType<string>();
        var rows = await ListAsync(link, ids, cancellationToken);
        return tickets
            .Join(
                rows,
                ticket => ticket.TicketId,
                row => row.TicketId,
                (ticket, row) => (ticket.Booking, Row: row),
                StringComparer.Ordinal
            )
            .ToLookup(found => found.Booking, found => found.Row);
    }

    public async Task SaveAsync(
        ShopLink link,
        IReadOnlyCollection<ShopTicketRow> rows,
        CancellationToken cancellationToken
    )
    {
        if (rows.Count == 0)
        {
            return;
        }

        var items = tables.JsonRowsSql(
            "@rows",
            "ticket_id text, certificate uuid, is_adopted boolean, baseline text, person text"
        );
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_shop_ticket (campaign, source, {Columns})
            SELECT @Campaign, @Source, {Columns} FROM {items} WHERE TRUE
            ON CONFLICT (campaign, source, ticket_id) DO UPDATE
            SET certificate = excluded.certificate, is_adopted = excluded.is_adopted, baseline = excluded.baseline,
              person = excluded.person
            """,
            new
            {
                link.Campaign,
                link.Source,
                rows = ColumnTypes.ToJson(rows),
            },
            cancellationToken
        );
    }

    /// <summary>Returns the next tickets that were added from a source, each with its current certificate.</summary>
    public ValueTask<ImmutableArray<ShopTicketRow>> ListAddedAsync(
        string campaign,
        string source,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ShopTicketRow>(
            $"""
            SELECT ticket_id, {TicketSql.CurrentOf("t.certificate")} AS certificate, is_adopted, baseline, person
            FROM tally_shop_ticket t
            WHERE campaign = @campaign AND source = @source AND NOT is_adopted LIMIT {RemovalBatchSize}
            """,
            new { campaign, source },
            cancellationToken
        );

    public async Task DeleteAsync(
        string campaign,
        string source,
        IEnumerable<string> ticketIds,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            DELETE FROM tally_shop_ticket
            WHERE campaign = @campaign AND source = @source AND ticket_id IN ({WantedTextSql})
            """,
            new
            {
                campaign,
                source,
                ids = ToJson(ticketIds),
            },
            cancellationToken
        );

    /// <summary>Replaces the problems of some orders. It writes only if they have changed.</summary>
    public async Task ReplaceProblemsAsync(
        string campaign,
        IEnumerable<string> orderCodes,
        IReadOnlyCollection<ShopOrderProblem> problems,
        CancellationToken cancellationToken
    )
    {
        var ids = ToJson(orderCodes);
        var ofOrders = $"FROM tally_shop_problem WHERE campaign = @campaign AND order_code IN ({WantedTextSql})";
        var stored = await tables.ListAsync<ShopOrderProblem>(
            $"SELECT order_code, kind {ofOrders}",
            new { campaign, ids },
            cancellationToken
        );
        if (stored.ToHashSet().SetEquals(problems))
        {
            return;
        }

        var rows = ColumnTypes.ToJson(problems.Select(problem => new { problem.OrderCode, Kind = (int)problem.Kind }));
        await tables.WriteAsync(
            $"""
            DELETE {ofOrders};
            INSERT INTO tally_shop_problem (campaign, order_code, kind)
            SELECT @campaign, order_code, kind FROM {tables.JsonRowsSql("@rows", "order_code text, kind int")}
            """,
            new
            {
                campaign,
                ids,
                rows,
            },
            cancellationToken
        );
    }

    private static string ToJson<T>(IEnumerable<T> ids) => ColumnTypes.ToJson(ids.Select(wanted => new { wanted }));

    private sealed record BookedRow(Guid Booking, string? TicketId);
}
