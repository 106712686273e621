namespace Actors.Printing;

/// <summary>Stores the releases of jobs. Only the sender's <see cref="PrintQuotaGrain"/> changes them.</summary>
/// <remarks>Each print records its use, so sheets that do not come out use nothing.</remarks>
public sealed class JobReleaseStore(Tables tables, TimeProvider time)
{
    /// <summary>The used sheets of the current row of <c>print_release</c>.</summary>
    internal const string UsedSql = """
        (SELECT CAST(coalesce(sum(used.released), 0) AS integer) FROM print_fact used
          WHERE used.file = print_release.file AND NOT used.is_refunded)
        """;

    /// <summary>How long after the end of a reservation a terminal may still report its print.</summary>
    private static readonly TimeSpan s_reportMargin = TimeSpan.FromDays(1);

    public ValueTask<ImmutableArray<JobRelease>> ListAsync(
        IEnumerable<Guid> files,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<JobRelease>(
            $"""
            SELECT file, sheets, sheets - {UsedSql} AS unused FROM print_release
            WHERE file IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")})
            """,
            new { rows = ColumnTypes.ToJson(files.Select(id => new { id })) },
            cancellationToken
        );

    /// <summary>Returns a file's release, which has no sheets if staff have released none.</summary>
    public async Task<JobRelease> GetAsync(Guid file, CancellationToken cancellationToken) =>
        (await ListAsync([file], cancellationToken)).FirstOrDefault() ?? new(file, Sheets: 0, Unused: 0);

    /// <summary>
    /// Returns the sender's other files that get the free sheets before this one: those with an unused release, and
    /// those that precede it in a job that was refused as a whole.
    /// </summary>
    internal ValueTask<ImmutableArray<SheetReservation>> ListPriorClaimsAsync(
        long account,
        Guid file,
        CancellationToken cancellationToken
    )
    {
        var isFromSender =
            account == GuestAccount.Id
                ? """
                    (SELECT device FROM print_guest_file WHERE file = other.id)
                      = (SELECT device FROM print_guest_file WHERE file = @file)
                    """
                : "EXISTS (SELECT 1 FROM print_file_expiry WHERE pin = other.pin AND member = @account)";
        return tables.ListAsync(
            $"""
            SELECT id, sheets FROM print_file other
            WHERE id <> @file AND expires_at > @now AND {isFromSender} AND id IN (
              SELECT file FROM print_release WHERE sheets > {UsedSql}
              UNION SELECT id FROM print_file
              WHERE id < @file AND over_limit_at = (SELECT over_limit_at FROM print_file WHERE id = @file))
            """,
            new
            {
                account,
                file,
                now = time.GetUtcNow(),
            },
            (ClaimRow row) => new SheetReservation(Guid.Empty, row.Sheets, File: row.Id),
            cancellationToken
        );
    }

    /// <param name="heldUntil">The latest time until which a job of the file can have sheets reserved.</param>
    internal async Task SetAsync(
        Guid file,
        int sheets,
        DateTimeOffset heldUntil,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_release (file, sheets, until) VALUES (@file, @sheets, @until)
            ON CONFLICT (file) DO UPDATE SET sheets = excluded.sheets
            """,
            new
            {
                file,
                sheets,
                until = heldUntil + s_reportMargin,
            },
            cancellationToken
        );

    internal async Task WithdrawUnusedAsync(Guid file, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"UPDATE print_release SET sheets = {UsedSql} WHERE file = @file",
            new { file },
            cancellationToken
        );

    internal Task DeleteExpiredAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_release
                WHERE file IN (SELECT file FROM print_release WHERE until <= @now LIMIT @limit)
                """,
                new { now = time.GetUtcNow(), limit },
                cancellationToken
            )
        );

    private sealed record ClaimRow(Guid Id, int Sheets);
}
