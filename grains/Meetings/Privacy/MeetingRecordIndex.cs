using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Finds the meetings and personal links that name a person. Each meeting's grain writes its rows.</summary>
internal sealed class MeetingRecordIndex(Tables tables)
{
    private const string Columns =
        "id uuid, meeting uuid, link integer, search_key text, link_id text, email text, user_id text";

    private static readonly string s_selectSql = $"SELECT {Tables.GetColumnNames(Columns)} FROM meeting_record";

    private string InsertSql =>
        $"""
            INSERT INTO meeting_record ({Tables.GetColumnNames(Columns)})
            SELECT * FROM {tables.JsonRowsSql("@rows", Columns)} WHERE true
            ON CONFLICT (id) DO UPDATE
            SET link = excluded.link, search_key = excluded.search_key,
                email = excluded.email, user_id = excluded.user_id
            WHERE meeting_record.link <> excluded.link OR meeting_record.search_key <> excluded.search_key
            """;

    public async Task AddAsync(IEnumerable<MeetingRecord> records, CancellationToken cancellationToken) =>
        await tables.WriteAsync(InsertSql, new { rows = ColumnTypes.ToJson(records) }, cancellationToken);

    /// <summary>Makes these records the only ones of a meeting.</summary>
    public SqlStatement Replace(Guid meeting, IEnumerable<MeetingRecord> records) =>
        new(
            $"""
            DELETE FROM meeting_record
            WHERE meeting = @meeting AND id NOT IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")});
            {InsertSql}
            """,
            new { meeting, rows = ColumnTypes.ToJson(records) }
        );

    /// <summary>Returns the record with this ID, or null if the ID is malformed or unknown.</summary>
    public async Task<MeetingRecord?> FindAsync(string recordId, CancellationToken cancellationToken) =>
        Guid.TryParseExact(recordId, "D", out var id)
            ? await tables.FindAsync<MeetingRecord>($"{s_selectSql} WHERE id = @id", new { id }, cancellationToken)
            : null;

    /// <summary>Finds personal links and attendees by name, email address, user ID or link ID.</summary>
    public ValueTask<ImmutableArray<MeetingRecord>> SearchLinksAsync(
        PersonQuery query,
        CancellationToken cancellationToken
    ) =>
        SearchAsync(
            $"link <> {MeetingRecord.NoLink}",
            query,
            GetTerms(query).Select(term => $"%{MeetingRecord.GetWordKeys(term)}%"),
            cancellationToken
        );

    /// <summary>Finds meetings whose name, idempotency key, display names, parameters or metadata match.</summary>
    /// <remarks>
    /// A term with a digit or an at sign is an identifier and must match whole words. Otherwise a member number would
    /// match every meeting that has these digits in a date.
    /// </remarks>
    public ValueTask<ImmutableArray<MeetingRecord>> SearchMeetingsAsync(
        PersonQuery query,
        CancellationToken cancellationToken
    )
    {
        var patterns = GetTerms(query).Select(ToPattern);
        return SearchAsync($"link = {MeetingRecord.NoLink}", query, patterns, cancellationToken);

        static string ToPattern(string term)
        {
            var keys = MeetingRecord.GetWordKeys(term);
            return PersonMatch.IsIdentifier(term) ? $"% {keys} %" : $"%{keys}%";
        }
    }

    private static IEnumerable<string> GetTerms(PersonQuery query) =>
        query.Text.Split(' ').Where(term => MeetingRecord.GetWordKeys(term).Length > 0);

    /// <param name="patterns">LIKE patterns that must all match. Word keys contain no wildcard characters.</param>
    private ValueTask<ImmutableArray<MeetingRecord>> SearchAsync(
        string kindSql,
        PersonQuery query,
        IEnumerable<string> patterns,
        CancellationToken cancellationToken
    )
    {
        // The subquery is slow, so the longest pattern rules out most rows first.
        var all = patterns.ToList();
        var nameSql =
            all.Count == 0
                ? "false"
                : $"(search_key LIKE @longest AND NOT EXISTS (SELECT 1 FROM {tables.JsonValuesSql("@patterns")} "
                    + "AS pattern WHERE search_key NOT LIKE pattern.value))";
        return tables.ListAsync<MeetingRecord>(
            $"""
            {s_selectSql} WHERE {kindSql} AND (email = @email OR user_id = @Text OR link_id = @Text OR {nameSql})
            LIMIT {IPersonalDataHandler.MaxResults + 1}
            """,
            new
            {
                query.Text,
                email = query.Text.ToLowerInvariant(),
                patterns = JsonSerializer.Serialize(all),
                longest = all.MaxBy(pattern => pattern.Length) ?? "",
            },
            cancellationToken
        );
    }
}
