namespace Actors.Printing;

/// <summary>Stores visitors' requests for refunds, one for each print.</summary>
public sealed class RefundRequestStore(Tables tables)
{
    /// <summary>Keeps one member from filling the staff's list.</summary>
    /// <remarks>
    /// Guests share one account, so with a limit, one guest could block all. Each request needs a print, which the
    /// guests' daily limits already bound.
    /// </remarks>
    public const int MaxOpenPerMember = 10;

    /// <summary>A request with its print.</summary>
    internal const string RequestsSql =
        "print_refund_request request LEFT JOIN print_fact fact ON fact.id = request.id";

    /// <summary>The status of a request. A refund grants it, however staff made that refund.</summary>
    internal const string StatusSql = "CASE WHEN fact.is_refunded THEN 2 ELSE request.status END";

    private const string IsOpenSql = "request.status = 0 AND fact.is_refunded IS NOT TRUE";

    private const string FromSql = $"{RequestsSql} LEFT JOIN print_file listed ON listed.id = request.file";

    private const string Columns = $"""
        request.id, request.file, request.member, request.terminal, request.sheets, request.printed_at,
        request.asked_at, request.job_state, request.job_reason, request.is_connected, request.seen_at,
        request.printer_problem, {StatusSql} AS status,
          CASE WHEN fact.held = 0 AND fact.sheets > 0 THEN fact.sheets END AS charged, listed.name AS file_name, fact.state
        """;

    /// <summary>Adds a request unless its print has one, and returns the stored request.</summary>
    /// <returns>Null if the member has too many open requests, or has just been removed.</returns>
    public async Task<RefundRequest?> AddAsync(RefundRequest request, CancellationToken cancellationToken)
    {
        var insert = new SqlStatement(
            $"""
            INSERT INTO print_refund_request (id, file, member, terminal, sheets, printed_at, asked_at, status,
              job_state, job_reason, is_connected, seen_at, printer_problem)
            SELECT @Id, @File, @Member, @Terminal, @Sheets, @PrintedAt, @AskedAt, 0,
              @jobState, @jobReason, @IsConnected, @SeenAt, @printerProblem
            WHERE @Member = {GuestAccount.Id} OR (EXISTS (SELECT 1 FROM print_member WHERE id = @Member)
              AND (SELECT count(*) FROM {RequestsSql} WHERE request.member = @Member AND {IsOpenSql}) < {MaxOpenPerMember})
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                request.Id,
                request.File,
                request.Member,
                request.Terminal,
                request.Sheets,
                request.PrintedAt,
                request.AskedAt,
                jobState = (int?)request.JobState,
                jobReason = request.JobReason is { } reason ? ColumnText.Truncate(reason) : null,
                request.IsConnected,
                request.SeenAt,
                printerProblem = request.PrinterProblem is { } problem ? ColumnText.Truncate(problem) : null,
            }
        );

        // The lock keeps concurrent requests within the limit, and an erasure from missing this row.
        await tables.WriteAsync([tables.Lock(AdvisoryLock.PrintMembers), insert], cancellationToken);
        return await FindAsync(request.Id, cancellationToken);
    }

    public ValueTask<RefundRequest?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync<RefundRequest>(
            $"SELECT {Columns} FROM {FromSql} WHERE request.id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Raises a request's status. A repeated or a lower answer has no effect.</summary>
    public async Task AnswerAsync(Guid id, RefundStatus answer, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE print_refund_request SET status = @status WHERE id = @id AND status < @status",
            new { id, status = (int)answer },
            cancellationToken
        );

    /// <summary>Returns a page of the open requests, oldest first, or of the answered ones, newest first.</summary>
    public Task<ListPage<RefundRequest>> SearchAsync(
        ListQuery query,
        bool isAnswered,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync<RefundRequest>(
            new(Columns, FromSql, isAnswered ? "request.asked_at DESC, request.id" : "request.asked_at, request.id")
            {
                Where = isAnswered ? $"NOT ({IsOpenSql})" : IsOpenSql,
                NameSearchSql = "coalesce((SELECT search_key FROM print_member WHERE id = request.member), '')",
            },
            query,
            new { },
            cancellationToken
        );

    public ValueTask<long> CountOpenAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"SELECT count(*) FROM {RequestsSql} WHERE {IsOpenSql}",
            parameters: null,
            cancellationToken
        );

    /// <summary>Deletes the requests about the prints before a time.</summary>
    internal Task DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_refund_request
                WHERE id IN (SELECT id FROM print_refund_request WHERE printed_at < @before LIMIT @limit)
                """,
                new { before, limit },
                cancellationToken
            )
        );
}
