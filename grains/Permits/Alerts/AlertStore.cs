namespace Actors.Permits;

/// <summary>Queries alerts. <see cref="DossierStore"/> writes them.</summary>
public sealed class AlertStore(Tables tables)
{
    /// <summary>The sort that starts with the dossier or message that has waited longest.</summary>
    public const string WaitingSort = "waitingSince";

    private const int PageSize = 1_000;

    /// <summary>Returns a page of alerts ordered by opening time (oldest first), dossier key and code.</summary>
    public ValueTask<ImmutableArray<PermitAlert>> ListAsync(
        AlertFilter filter,
        PermitAlert? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var rows =
            "SELECT opened_at, key, code, record FROM permit_alert"
            + " WHERE (opened_at, key, code) > (@openedAt, @key, @lastCode)"
            + (filter.Mail is null ? "" : " AND mail = @Mail");
        // The index orders open and closed alerts separately. To list both and still use it, combine two queries.
        var listed = filter.IsOpen switch
        {
            true => $"{rows} AND NOT closed",
            false => $"{rows} AND closed",
            _ => $"{rows} AND NOT closed UNION ALL {rows} AND closed",
        };
        return tables.ListAsync(
            $"{listed} ORDER BY opened_at, key, code LIMIT @limit",
            new
            {
                openedAt = after?.OpenedAt ?? DateTimeOffset.MinValue,
                key = after?.Key ?? "",
                lastCode = (int?)after?.Code ?? 0,
                limit,
                filter.Mail,
            },
            (AlertRow row) => DossierCodec.Decode<PermitAlert>(row.Record),
            cancellationToken
        );
    }

    /// <summary>Returns all matching alerts page by page, oldest first.</summary>
    public IAsyncEnumerable<ImmutableArray<PermitAlert>> ReadPagesAsync(
        AlertFilter filter,
        CancellationToken cancellationToken
    ) => KeysetPaging.ReadAsync<PermitAlert>(last => ListAsync(filter, last, PageSize, cancellationToken));

    /// <summary>Searches alerts by dossier key or applicant. The default order is that of their opening.</summary>
    public Task<ListPage<PermitAlert>> SearchAsync(
        AlertSearch search,
        ListQuery query,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new("record", "permit_alert", "opened_at, key, code")
            {
                Where =
                    (search.Group is null ? "1 = 1" : "group_id = @group")
                    + (search.Code is null ? "" : " AND code = @Code")
                    + (search.Instructor is null ? "" : " AND replace(instructors, @instructor, '') <> instructors")
                    + BuildConditionSql(!search.Open, "closed")
                    + BuildConditionSql(search.Handled, "handled")
                    + BuildConditionSql(search.Snoozed, "(NOT closed AND coalesce(snoozed_until, 0) > @now)"),
                NameSearchSql = "SELECT c.name_key FROM permit_case c WHERE c.key = permit_alert.key",
                TextSearchSql = "key",
                Sorts =
                {
                    ["dossierId"] = "key",
                    ["code"] = "code",
                    ["openedAt"] = "opened_at",
                    [WaitingSort] = "waiting_since",
                },
            },
            TypedPermitNumber.RemoveLabel(query),
            new
            {
                group = ColumnText.Truncate(search.Group ?? ""),
                search.Code,
                instructor = $" {MailAddresses.GetKey(search.Instructor ?? "")} ",
                now,
            },
            (byte[] record) => DossierCodec.Decode<PermitAlert>(record),
            cancellationToken
        );

    /// <summary>Returns the number of open alerts per department id.</summary>
    internal async ValueTask<IReadOnlyDictionary<string, long>> CountOpenAsync(CancellationToken cancellationToken)
    {
        const string Sql = "SELECT group_id, count(*) AS alerts FROM permit_alert WHERE NOT closed GROUP BY group_id";
        var counts = await tables.ListAsync<CountRow>(Sql, parameters: null, cancellationToken);
        return counts.ToDictionary(row => row.GroupId, row => row.Alerts);
    }

    /// <summary>Returns the addresses of the current instructors who have an alert to do.</summary>
    internal async Task<IReadOnlyList<string>> ListInstructorsAsync(
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var teams = await tables.ListAsync<string>(
            """
            SELECT DISTINCT instructors FROM permit_alert
            WHERE NOT closed AND NOT handled AND coalesce(snoozed_until, 0) <= @now
            """,
            new { now },
            cancellationToken
        );
        var addresses = teams.SelectMany(team => team.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return [.. addresses.Distinct().Order(StringComparer.Ordinal)];
    }

    private static string BuildConditionSql(bool? expected, string condition) =>
        expected switch
        {
            true => $" AND {condition}",
            false => $" AND NOT {condition}",
            _ => "",
        };

    /// <summary>An alert with its sort key, which the query must select in order to sort a UNION.</summary>
    private sealed record AlertRow(DateTimeOffset OpenedAt, string Key, int Code, byte[] Record);

    private sealed record CountRow(string GroupId, long Alerts);
}
