namespace Actors.Printing;

/// <summary>The searchable table of uploaded files that the help desk reads.</summary>
/// <remarks>A file's grain updates it after writing its state, and <see cref="PrintLedger"/> with each print.</remarks>
public sealed class PrintFileList(Tables tables, TimeProvider time)
{
    public const string WaitingStage = "waiting";
    public const string PrintedStage = "printed";
    public const string FailedStage = "failed";

    /// <summary>Selects the files that recently exceeded a limit, whatever their stage.</summary>
    public const string OverLimitFilter = "over-limit";

    private const string OverLimitSql = "over_limit_at > @recently";

    private const string Columns =
        "id, pin, name, owner, sheets, expires_at, at, stage, state, reason, terminal, job, over_limit_at";

    /// <summary>Long enough for a visit. The next morning's list starts empty.</summary>
    private static readonly TimeSpan s_overLimitWindow = TimeSpan.FromHours(12);

    internal static string GetSearchKey(string surname, string name) => $"{NameKey.From(surname)} {NameKey.From(name)}";

    /// <summary>Inserts a file's row. If the row exists, updates its sheet count and clears its mark.</summary>
    internal async Task UpsertAsync(PrintFileInfo file, DateTimeOffset at, CancellationToken cancellationToken)
    {
        var name = ColumnText.Truncate(file.Name);
        var owner = file.Owner is null ? null : MemberDirectory.GetDisplayName(file.Owner);
        var key = GetSearchKey(file.Owner?.Surname ?? "", name);
        await tables.WriteAsync(
            $"""
            INSERT INTO print_file (id, pin, name, owner, search_key, sheets, expires_at, at, stage)
            VALUES (@Id, @Pin, @name, @owner, @key, @Sheets, @ExpiresAt, @at, '{WaitingStage}')
            ON CONFLICT (id) DO UPDATE SET sheets = excluded.sheets, over_limit_at = NULL
            """,
            new
            {
                file.Id,
                file.Pin,
                name,
                owner,
                key,
                file.Sheets,
                file.ExpiresAt,
                at,
            },
            cancellationToken
        );
    }

    /// <summary>Sets the sheets of a file's row to what its new print takes at that terminal, and clears its mark.</summary>
    internal static SqlStatement StartPrint(PrintRecord print) =>
        new(
            "UPDATE print_file SET sheets = @Ordered, over_limit_at = NULL WHERE id = @File",
            new { print.Ordered, print.File }
        );

    /// <summary>Copies the print that stands for a file to its row.</summary>
    /// <remarks>
    /// A refusal is no print. <see cref="PrintState.Taken"/> counts as printed once it is charged, because print-api
    /// terminals report no further progress.
    /// </remarks>
    internal static SqlStatement ShowLatestPrint(Guid file) =>
        new(
            $"""
            UPDATE print_file SET terminal = shown.terminal, job = shown.job, at = shown.queued_at, state = shown.state,
              reason = shown.reason, stage = CASE
                WHEN shown.state NOT IN (@queued, @taken, @printing, @done) THEN '{FailedStage}'
                WHEN shown.phase = 0 THEN '{WaitingStage}' ELSE '{PrintedStage}' END
            FROM (SELECT terminal, job, queued_at, state, reason, phase FROM print_fact
              WHERE file = @file AND (job IS NOT NULL OR sheets > 0)
              ORDER BY {PrintRecords.CurrentFirstSql} LIMIT 1) AS shown
            WHERE print_file.id = @file
            """,
            new
            {
                file,
                queued = (int)PrintState.Queued,
                taken = (int)PrintState.Taken,
                printing = (int)PrintState.Printing,
                done = (int)PrintState.Done,
            }
        );

    internal async Task ShowLatestPrintAsync(Guid file, CancellationToken cancellationToken) =>
        await tables.WriteAsync([ShowLatestPrint(file)], cancellationToken);

    /// <summary>Marks files as over the limit, with the sheets that the refusing terminal needs for them.</summary>
    internal async Task MarkOverLimitAsync(IEnumerable<SheetReservation> prints, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE print_file SET over_limit_at = @now, sheets = item.sheets
            FROM {tables.JsonRowsSql("@rows", "file uuid, sheets integer")} WHERE print_file.id = item.file
            """,
            new
            {
                rows = ColumnTypes.ToJson(prints.Select(print => new { print.File, print.Sheets })),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    internal async Task DeleteAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM print_file WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Deletes the rows of expired files. A file's grain normally deletes its own row.</summary>
    internal Task DeleteExpiredAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                "DELETE FROM print_file WHERE id IN (SELECT id FROM print_file WHERE expires_at <= @now LIMIT @limit)",
                new { now = time.GetUtcNow(), limit },
                cancellationToken
            )
        );

    public ValueTask<ListedFile?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync<ListedFile>($"SELECT {Columns} FROM print_file WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns a page of unexpired files, newest first by default.</summary>
    /// <param name="stage">A stage, <see cref="OverLimitFilter"/>, or null for all files.</param>
    public Task<ListPage<ListedFile>> SearchAsync(
        ListQuery query,
        string? stage,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync<ListedFile>(
            new(Columns, "print_file", stage is OverLimitFilter ? "over_limit_at DESC, id DESC" : "at DESC, id DESC")
            {
                Where = stage switch
                {
                    null => "expires_at > @now",
                    OverLimitFilter => $"expires_at > @now AND {OverLimitSql}",
                    _ => "expires_at > @now AND stage = @stage",
                },
                NameSearchSql = "search_key",
                Sorts =
                {
                    ["at"] = "at",
                    ["owner"] = "search_key",
                    ["sheets"] = "sheets",
                },
            },
            query,
            new
            {
                now = time.GetUtcNow(),
                recently = time.GetUtcNow() - s_overLimitWindow,
                stage,
            },
            cancellationToken
        );

    /// <summary>Returns the number of unexpired files at each stage: waiting, printed and failed.</summary>
    public async Task<Dictionary<string, long>> CountByStageAsync(CancellationToken cancellationToken)
    {
        var counts = await tables.ListAsync<CountRow>(
            "SELECT stage, count(*) AS files FROM print_file WHERE expires_at > @now GROUP BY stage",
            new { now = time.GetUtcNow() },
            cancellationToken
        );
        return counts.ToDictionary(row => row.Stage, row => row.Files);
    }

    public ValueTask<long> CountOverLimitAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"SELECT count(*) FROM print_file WHERE expires_at > @now AND {OverLimitSql}",
            new { now = time.GetUtcNow(), recently = time.GetUtcNow() - s_overLimitWindow },
            cancellationToken
        );

    private sealed record CountRow(string Stage, long Files);
}
