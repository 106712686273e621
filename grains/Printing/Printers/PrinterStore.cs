namespace Actors.Printing;

/// <summary>Stores personal printers and their jobs. Every job query is scoped to one printer.</summary>
public sealed class PrinterStore(Tables tables, TimeProvider time)
{
    public const int MaxPrintersPerMember = 10;
    public const int MaxJobsPerPrinter = 200;

    /// <summary>
    /// An unfinished job counts as aborted this long after it was created. Its client or API process has probably
    /// stopped.
    /// </summary>
    public static readonly TimeSpan JobTimeout = TimeSpan.FromMinutes(20);

    private const string SelectPrintersSql = "SELECT id, member, surname, language, mail FROM print_printer";

    // Join jobs to files by file ID, not by PIN. A PIN may have been reused for another member's file.
    private const string SelectJobsSql = """
        SELECT j.id, j.file, j.name, j.user_name, j.ticket, j.state, j.problem, j.created_at, j.ended_at, f.pin
        FROM print_printer_job j LEFT JOIN print_file f ON f.id = j.file AND f.expires_at > @now
        WHERE j.printer = @printer
        """;

    /// <summary>Adds a printer. Returns false if the member already has <see cref="MaxPrintersPerMember"/>.</summary>
    /// <remarks>
    /// At the limit, the oldest printer is deliberately not replaced. Otherwise, anyone who knows a member's surname
    /// and number could revoke the member's printers by creating new ones. Printers that were created under a different
    /// surname do not count towards the limit.
    /// </remarks>
    public async Task<bool> AddAsync(PersonalPrinter printer, CancellationToken cancellationToken)
    {
        var added = await tables.WriteAsync<int>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.Printers)}
            INSERT INTO print_printer (id, member, surname, language, created_at)
            SELECT @Id, @Member, @Surname, @Language, @now
            WHERE (SELECT count(*) FROM print_printer WHERE member = @Member AND surname = @Surname) < {MaxPrintersPerMember}
            RETURNING 1
            """,
            new
            {
                printer.Id,
                printer.Member,
                printer.Surname,
                printer.Language,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        return !added.IsEmpty;
    }

    public ValueTask<PersonalPrinter?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<PersonalPrinter>($"{SelectPrintersSql} WHERE id = @id", new { id }, cancellationToken);

    public ValueTask<PersonalPrinter?> FindByEmailAddressAsync(string mail, CancellationToken cancellationToken) =>
        tables.FindAsync<PersonalPrinter>($"{SelectPrintersSql} WHERE mail = @mail", new { mail }, cancellationToken);

    /// <summary>Assigns an email address to a printer and removes it from any other printer.</summary>
    public async Task SetEmailAddressAsync(string id, string mail, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE print_printer SET mail = NULL WHERE mail = @mail;
            UPDATE print_printer SET mail = @mail, used_at = @now WHERE id = @id
            """,
            new
            {
                id,
                mail,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    internal async Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_printer WHERE id = @id; DELETE FROM print_printer_job WHERE printer = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<ImmutableArray<PersonalPrinter>> ListAsync(
        IEnumerable<long> members,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PersonalPrinter>(
            $"{SelectPrintersSql} WHERE member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})",
            new { rows = ColumnTypes.ToJson(members.Select(id => new { id })) },
            cancellationToken
        );

    /// <summary>
    /// Adds a pending job. Idempotent by file ID. Only the printer's newest <see cref="MaxJobsPerPrinter"/> jobs are
    /// kept.
    /// </summary>
    public async Task<PrinterJob> AddJobAsync(
        string printer,
        Guid file,
        string name,
        string user,
        DocumentSettings settings,
        CancellationToken cancellationToken
    )
    {
        const int pending = (int)PrinterJobState.Pending;
        await tables.WriteAsync(
            $"""
            INSERT INTO print_printer_job (printer, file, name, user_name, ticket, state, created_at)
            VALUES (@printer, @file, @name, @user, @ticket, {pending}, @now) ON CONFLICT (file) DO NOTHING;
            DELETE FROM print_printer_job WHERE printer = @printer AND id <= (
              SELECT id FROM print_printer_job WHERE printer = @printer ORDER BY id DESC LIMIT 1 OFFSET {MaxJobsPerPrinter});
            UPDATE print_printer SET used_at = @now WHERE id = @printer
            """,
            new
            {
                printer,
                file,
                name = ColumnText.Truncate(name),
                user = ColumnText.Truncate(user),
                ticket = ColumnTypes.ToJson(settings),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        var job = await tables.FindAsync(
            $"{SelectJobsSql} AND j.file = @file",
            new
            {
                printer,
                file,
                now = time.GetUtcNow(),
            },
            (JobRow row) => ToJob(row),
            cancellationToken
        );
        return job
            ?? throw new DependencyUnavailableException("The job was evicted by newer jobs of the same printer.");
    }

    public ValueTask<PrinterJob?> FindJobAsync(string printer, int id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{SelectJobsSql} AND j.id = @id",
            new
            {
                printer,
                id,
                now = time.GetUtcNow(),
            },
            (JobRow row) => ToJob(row),
            cancellationToken
        );

    /// <summary>Returns a printer's jobs, newest first.</summary>
    public ValueTask<ImmutableArray<PrinterJob>> ListJobsAsync(string printer, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"{SelectJobsSql} ORDER BY j.id DESC LIMIT {MaxJobsPerPrinter}",
            new { printer, now = time.GetUtcNow() },
            (JobRow row) => ToJob(row),
            cancellationToken
        );

    /// <summary>
    /// Moves a job to a later state. Returns false if the job has already ended or reached that state.
    /// </summary>
    public async Task<bool> TryAdvanceJobAsync(PrinterJob job, PrinterJobState state, string? problem = null)
    {
        var setEndedAt = state >= PrinterJobState.Canceled ? ", ended_at = @now" : "";
        var updated = await tables.WriteAsync(
            $"""
            UPDATE print_printer_job SET state = @state, problem = @problem{setEndedAt}
            WHERE id = @Id AND state < @state AND state < {(int)PrinterJobState.Canceled}
            """,
            new
            {
                job.Id,
                state = (int)state,
                problem,
                now = time.GetUtcNow(),
            },
            CancellationToken.None
        );
        return updated == 1;
    }

    internal Task DeleteOldJobsAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_printer_job
                WHERE id IN (SELECT id FROM print_printer_job WHERE created_at < @before LIMIT @limit)
                """,
                new { before, limit },
                cancellationToken
            )
        );

    /// <summary>Returns a page of the printers that were last used before a time, ordered by ID.</summary>
    internal ValueTask<ImmutableArray<PersonalPrinter>> ListUnusedAsync(
        DateTimeOffset before,
        string after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PersonalPrinter>(
            $"{SelectPrintersSql} WHERE id > @after AND coalesce(used_at, created_at) < @before ORDER BY id LIMIT 1000",
            new { before, after },
            cancellationToken
        );

    private PrinterJob ToJob(JobRow row)
    {
        var job = new PrinterJob(
            row.Id,
            row.File,
            row.Name,
            row.UserName,
            ColumnTypes.FromJson<DocumentSettings>(row.Ticket),
            row.State,
            row.Problem,
            row.CreatedAt,
            row.EndedAt,
            row.Pin
        );
        var deadline = job.CreatedAt + JobTimeout;
        if (job.HasEnded || deadline > time.GetUtcNow())
        {
            return job;
        }

        return job with
        {
            State = PrinterJobState.Aborted,
            EndedAt = deadline,
        };
    }

    private sealed record JobRow(
        int Id,
        Guid File,
        string Name,
        string UserName,
        string Ticket,
        PrinterJobState State,
        string? Problem,
        DateTimeOffset CreatedAt,
        DateTimeOffset? EndedAt,
        string? Pin
    );
}
