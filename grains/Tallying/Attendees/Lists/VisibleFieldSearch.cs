namespace Actors.Tallying.Attendees;

/// <summary>Finds the attendees who match a search by their <see cref="VisibleFields"/>, not by name alone.</summary>
/// <remarks>
/// The search key has all of a ticket's values, so it only selects candidates. Their visible values are then compared
/// here. A key of the visible values would have to be rebuilt with each choice, and would differ between readers.
/// </remarks>
internal sealed class VisibleFieldSearch(Tables tables)
{
    /// <summary>The metadata of one ticket can take 32 KB.</summary>
    private const int RowsPerRead = 500;

    /// <summary>Bounds the work for a word that most tickets have, such as the domain of their addresses.</summary>
    public int MaxCandidates { get; init; } = 5_000;

    public async Task<List<Guid>> FindAsync(
        string campaign,
        NameQuery search,
        VisibleFields visible,
        CancellationToken cancellationToken
    )
    {
        // The key starts with the name and the address. Addresses are rarely visible and share a few domains, so
        // tickets that match only there must not use up the limit.
        var withoutEmail = $"a.name_key || ' ' || {SkipValueSql(SkipValueSql("a.search_key || ' '"))}";
        var candidates = await tables.ListAsync<Guid>(
            $"""
            SELECT a.certificate FROM tally_attendee a
            WHERE a.campaign = @campaign AND {search.ToSql(tables, "a.search_key")}
              AND NOT {search.ToSql(tables, "a.name_key")}
            ORDER BY CASE WHEN a.email IS NULL OR {search.ToSql(tables, withoutEmail)} THEN 0 ELSE 1 END,
              a.name_key, a.certificate LIMIT {MaxCandidates}
            """,
            new Dictionary<string, object>(search.Parameters, StringComparer.Ordinal) { ["campaign"] = campaign },
            cancellationToken
        );
        var found = new List<Guid>();
        foreach (var ids in candidates.Chunk(RowsPerRead))
        {
            var rows = await tables.ListAsync<CandidateRow>(
                $"""
                SELECT certificate, data, metadata, buyer_name FROM tally_certificate
                WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
                """,
                new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) },
                cancellationToken
            );
            found.AddRange(rows.Where(row => search.Matches(row.GetValues(visible))).Select(row => row.Certificate));
        }

        return found;
    }

    private string SkipValueSql(string keysSql) =>
        $"substr({keysSql}, {(tables.IsPostgres ? "strpos" : "instr")}({keysSql}, ' ') + 1)";

    private sealed record CandidateRow(Guid Certificate, string Data, string Metadata, string? BuyerName)
    {
        public IEnumerable<string> GetValues(VisibleFields visible)
        {
            var data = TextPairColumn.Parse(Data);
            var details = visible.Details.SelectFrom([.. TextPairColumn.Parse(Metadata), .. data]);
            var pairs = visible.IncludesData ? details.AddRange(data) : details;
            return [TicketHolder.Read(data, []).Name.Full, BuyerName ?? "", .. pairs.Select(pair => pair.Value)];
        }
    }
}
