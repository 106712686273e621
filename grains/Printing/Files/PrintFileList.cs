namespace Actors.Printing;

/// <summary>The searchable table of uploaded files that the help desk reads.</summary>
/// <remarks>File and terminal grains update it after writing their own state.</remarks>
public sealed class PrintFileList(Tables tables, TimeProvider time)
{
    public const string WaitingStage = "waiting";
    public const string PrintedStage = "printed";
    public const string FailedStage = "failed";

    /// <summary>Selects the files that recently exceeded a limit, whatever their stage.</summary>
    public const string OverLimitFilter = "over-limit";

    private const string OverLimitSql = "over_limit_at > @recently";

    /// <summary>
    /// Only a new print sets a row's sheets. The options may have changed since a known one began, and a release must
    /// cover the current ones.
    /// </summary>
    private const string IsNewPrintSql = """
        print_file.state IS NULL OR print_file.at < item.at
        OR (print_file.at = item.at AND print_file.job IS DISTINCT FROM item.job)
        """;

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

    /// <summary>
    /// Updates each file's row with the progress of its latest print. Progress of older prints is ignored.
    /// </summary>
    /// <remarks>A cancelled job does not hide an older one that goes on printing.</remarks>
    internal async Task SetProgressAsync(IEnumerable<FileProgress> prints, CancellationToken cancellationToken)
    {
        var rows = prints
            .OrderByDescending(print => print.At)
            .DistinctBy(print => print.File)
            .Select(print => new
            {
                print.File,
                print.Terminal,
                print.Job,
                print.Sheets,
                At = ColumnTypes.ToTicks(print.At),
                Stage = GetStage(print.State),
                State = (int)print.State,
                Reason = print.Reason is null ? null : ColumnText.Truncate(print.Reason),
            })
            .ToList();
        if (rows.Count > 0)
        {
            var items = tables.JsonRowsSql(
                "@rows",
                "file uuid, terminal text, job uuid, at bigint, stage text, state integer, reason text, sheets integer"
            );
            await tables.WriteAsync(
                $"""
                UPDATE print_file SET terminal = item.terminal, job = item.job, at = item.at, stage = item.stage,
                  state = item.state, reason = item.reason,
                  sheets = CASE WHEN {IsNewPrintSql} THEN coalesce(item.sheets, print_file.sheets)
                    ELSE print_file.sheets END,
                  over_limit_at = CASE WHEN over_limit_at > item.at THEN over_limit_at END
                FROM {items}
                WHERE print_file.id = item.file AND (print_file.state IS NULL
                  OR (print_file.at <= item.at AND (item.state <> @cancelled OR print_file.job = item.job))
                  OR (print_file.state = @cancelled AND item.state IN (@printing, @stopped)))
                """,
                new
                {
                    rows = ColumnTypes.ToJson(rows),
                    cancelled = (int)PrintState.Cancelled,
                    printing = (int)PrintState.Printing,
                    stopped = (int)PrintState.Stopped,
                },
                cancellationToken
            );
        }
    }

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

    /// <summary>Returns the prints of these files, oldest first, with their refunds and released sheets.</summary>
    public ValueTask<ImmutableArray<(PrintLogEntry Print, bool IsRefunded, int Released)>> ListPrintsAsync(
        IEnumerable<Guid> files,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT id, file, member, terminal, at, sheets, is_refunded, released FROM print_fact
            WHERE file IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")}) ORDER BY place
            """,
            new { rows = ColumnTypes.ToJson(files.Select(id => new { id })) },
            (PrintRow row) => (row.ToEntry(), row.IsRefunded, row.Released),
            cancellationToken
        );

    /// <summary>
    /// Maps a job state to waiting, printed or failed. <see cref="PrintState.Taken"/> counts as printed, because
    /// print-api terminals report no further progress.
    /// </summary>
    private static string GetStage(PrintState state) =>
        state switch
        {
            PrintState.Taken or PrintState.Done => PrintedStage,
            PrintState.Stopped or PrintState.Failed or PrintState.Unknown or PrintState.Cancelled => FailedStage,
            _ => WaitingStage,
        };

    private sealed record CountRow(string Stage, long Files);

    private sealed record PrintRow(
        Guid Id,
        Guid File,
        long? Member,
        string Terminal,
        DateTimeOffset At,
        int Sheets,
        bool IsRefunded,
        int Released
    )
    {
        public PrintLogEntry ToEntry() => new(Id, File, Member, Terminal, At, Sheets);
    }
}
