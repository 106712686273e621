namespace Actors.Tallying.Sources;

/// <summary>Reads what staff see of a shop's tickets.</summary>
public sealed class ShopOverviewStore(Tables tables)
{
    private static readonly ListSql s_problems = new("order_code, kind", "tally_shop_problem", "kind, order_code")
    {
        Where = "campaign = @campaign",
        TextSearchSql = "order_code",
    };

    public Task<ListPage<ShopOrderProblem>> ListProblemsAsync(
        string campaign,
        ListQuery query,
        CancellationToken cancellationToken
    ) => tables.PageAsync<ShopOrderProblem>(s_problems, query, new { campaign }, cancellationToken);

    /// <summary>Counts the orders with a ticket that could not be stored.</summary>
    public ValueTask<long> CountSkippedOrdersAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"""
            SELECT count(*) FROM tally_shop_problem
            WHERE campaign = @campaign AND kind IN ({(int)ShopProblemKind.Invalid}, {(int)ShopProblemKind.BarcodeTaken})
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>Lists the campaigns that follow a shop.</summary>
    public ValueTask<ImmutableArray<string>> ListConnectedAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>("SELECT campaign FROM tally_shop ORDER BY campaign", new { }, cancellationToken);

    /// <summary>Returns whether a current certificate is a ticket of the shop that its campaign follows.</summary>
    public async Task<bool> IsLinkedAsync(Guid certificate, CancellationToken cancellationToken)
    {
        var links = await tables.FindAsync<long>(
            $"""
            SELECT count(*) FROM tally_certificate c CROSS JOIN tally_shop_ticket t
            WHERE {TicketSql.BelongsTo("c", TicketSql.TicketIdOf("@certificate"))} AND t.certificate = c.certificate
              AND t.source = (SELECT source FROM tally_shop WHERE campaign = t.campaign)
            """,
            new { certificate },
            cancellationToken
        );
        return links > 0;
    }

    public async Task<ShopTicketCounts> CountAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<ShopTicketCounts>(
            """
            SELECT count(*) AS total, count(*) FILTER (WHERE NOT is_adopted) AS added FROM tally_shop_ticket
            WHERE campaign = @campaign AND source = (SELECT source FROM tally_shop WHERE campaign = @campaign)
            """,
            new { campaign },
            cancellationToken
        );
        return rows[0];
    }
}

/// <summary>The tickets of the shop's event that a campaign follows.</summary>
/// <param name="Added">Those that the connection created, which a disconnection can remove.</param>
public sealed record ShopTicketCounts(int Total, int Added);
