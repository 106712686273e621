namespace Actors.Tallying;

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
