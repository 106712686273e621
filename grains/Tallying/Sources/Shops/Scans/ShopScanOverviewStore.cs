namespace Actors.Tallying.Sources;

/// <summary>Reads what staff see of the scans that go to a shop.</summary>
public sealed class ShopScanOverviewStore(Tables tables)
{
    private const int AttemptsBeforeListing = 3;

    private static readonly ListSql s_problems = new(
        $"""
        s.event_id, s.certificate, c.booking_reference AS order_code, s.is_exit, s.time, CASE s.state
          WHEN {(int)ShopScanState.Refused} THEN {(int)ShopScanProblemKind.Refused}
          WHEN {(int)ShopScanState.NotAnnulled} THEN {(int)ShopScanProblemKind.NotAnnulled}
          ELSE {(int)ShopScanProblemKind.Failing} END AS kind
        """,
        "tally_shop_scan s LEFT JOIN tally_certificate c ON c.certificate = s.certificate",
        "s.time DESC, s.event_id"
    )
    {
        Where = $"""
            s.list = @list AND s.state <= {(int)ShopScanState.NotAnnulled}
              AND (s.state > {(int)ShopScanState.ToAnnul} OR s.attempts >= {AttemptsBeforeListing})
            """,
        TextSearchSql = "coalesce(c.booking_reference, '')",
    };

    /// <summary>Counts the scans and undos that wait to be sent, including those after the grain's cursor.</summary>
    public async Task<int> CountBacklogAsync(string campaign, ShopStatus status, CancellationToken cancellationToken)
    {
        if (await FindListAsync(campaign, status, cancellationToken) is not var (source, list))
        {
            return 0;
        }

        const string Record = "SELECT 1 FROM tally_shop_scan s WHERE s.campaign = @campaign AND s.list = @list";
        return await tables.FindAsync<int>(
            $"""
            SELECT count(*) + (
              SELECT count(*) FROM tally_shop_scan WHERE list = @list AND state <= {(int)ShopScanState.ToAnnul})
            FROM tally_event e
            WHERE e.campaign = @campaign AND e.id > @ScanCursor AND e.zone = '{Zone.MainId}' AND e.reader <> @list AND (
              (e.passage IS NOT NULL AND e.related_event IS NULL AND NOT EXISTS ({Record} AND s.event_id = e.event_id)
                AND {ShopScanStore.GetTicketIdSql("e.certificate")} IS NOT NULL)
              OR (e.type = {PassageSql.Undo}
                AND EXISTS ({Record} AND s.event_id = e.related_event AND s.state = {(int)ShopScanState.Sent})))
            """,
            new
            {
                campaign,
                source,
                list,
                status.ScanCursor,
            },
            cancellationToken
        );
    }

    /// <summary>Lists the scans that need the attention of staff, newest first.</summary>
    public async Task<ListPage<ShopScanProblem>> ListProblemsAsync(
        string campaign,
        ShopStatus status,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        await FindListAsync(campaign, status, cancellationToken) is var (_, list)
            ? await tables.PageAsync<ShopScanProblem>(s_problems, query, new { list }, cancellationToken)
            : new([], Total: 0);

    private async Task<(string Source, Guid List)?> FindListAsync(
        string campaign,
        ShopStatus status,
        CancellationToken cancellationToken
    )
    {
        if (status.List is null)
        {
            return null;
        }

        var source = await tables.FindAsync<string>(
            "SELECT source FROM tally_shop WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );
        return source is null ? null : (source, ShopReaders.GetId(campaign, source, status.List.Id));
    }
}
