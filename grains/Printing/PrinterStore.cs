using System.Data.Common;

namespace Actors.Printing;

/// <summary>A member's personal printer address.</summary>
/// <param name="Id">The hash of the key in its address.</param>
/// <param name="Surname">The member's when it was made: an import may give his number to somebody else.</param>
/// <param name="Language">Of its notifications and mails: en, fr or ru.</param>
/// <param name="Mail">The address from which he may send files, or null.</param>
internal sealed record PersonalPrinter(string Id, long Member, string Surname, string Language, string? Mail)
{
    /// <summary>Of the users that are notified of pins. No portal gets their tokens, and the staff do not read their messages.</summary>
    public const string UserPrefix = "actors-printer:";

    public string User => UserPrefix + Id[..24];

    public static bool IsUser(string? user) => user?.StartsWith(UserPrefix, StringComparison.Ordinal) is true;
}

/// <summary>The numbers are those of job-state (RFC 8011, 5.3.7), and are stored.</summary>
internal enum PrinterJobState
{
    Pending = 3,
    Processing = 5,
    Canceled = 7,
    Aborted = 8,

    /// <summary>It waits as a file with a pin.</summary>
    Completed = 9,
}

/// <summary>How a document is to be printed.</summary>
/// <param name="Gray">Whether it is turned to shades of gray.</param>
/// <param name="Fill">Whether a photo fills the page and is cropped, instead of fitting in it.</param>
internal sealed record PrintTicket(PrintOptions Options, bool Gray = false, bool Fill = false);

/// <summary>A document that was sent to a personal printer.</summary>
/// <param name="File">The id of the file that it becomes.</param>
/// <param name="Problem">Why it was aborted: a problem's code.</param>
/// <param name="Pin">The file's, as long as that is kept.</param>
internal sealed record PrinterJob(
    int Id,
    Guid File,
    string Name,
    string User,
    PrintTicket Ticket,
    PrinterJobState State,
    string? Problem,
    DateTimeOffset CreatedAt,
    DateTimeOffset? EndedAt,
    string? Pin
)
{
    public bool HasEnded => State >= PrinterJobState.Canceled;
}

/// <summary>Personal printers and their jobs. A job is only ever found through its printer.</summary>
internal sealed class PrinterStore(Tables tables, TimeProvider time)
{
    public const int MaxPrinters = 10;
    public const int MaxJobs = 200;

    /// <summary>A job that has not ended by then lost its client or its server.</summary>
    public static readonly TimeSpan JobPatience = TimeSpan.FromMinutes(20);

    private const int Adding = 20;
    private const string Printers = "SELECT id, member, surname, language, mail FROM print_printer";

    // by the file's id: its pin may have gone to somebody else's file
    private const string Jobs = """
        SELECT j.id, j.file, j.name, j.user_name, j.ticket, j.state, j.problem, j.created_at, j.ended_at, f.pin
        FROM print_printer_job j LEFT JOIN print_file f ON f.id = j.file AND f.expires_at > @now WHERE j.printer = @printer
        """;

    /// <summary>False when the member has too many. Printers of an earlier holder of the number do not count.</summary>
    /// <remarks>Never deletes a printer to make room: the caller has only shown a surname and a number.</remarks>
    public async Task<bool> AddAsync(PersonalPrinter printer, CancellationToken cancellationToken) =>
        (
            await tables.WriteAsync(
                $"""
                {tables.OneAtATime(Adding)}
                INSERT INTO print_printer (id, member, surname, language, mail_code, created_at)
                SELECT @Id, @Member, @Surname, @Language, 'unused ' || @Id, @now
                WHERE (SELECT count(*) FROM print_printer WHERE member = @Member AND surname = @Surname) < {MaxPrinters}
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
                static _ => true,
                cancellationToken
            )
        ).Any();

    public ValueTask<PersonalPrinter?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"{Printers} WHERE id = @id", new { id }, Read, cancellationToken);

    public ValueTask<PersonalPrinter?> FindByMailAsync(string mail, CancellationToken cancellationToken) =>
        tables.FindAsync($"{Printers} WHERE mail = @mail", new { mail }, Read, cancellationToken);

    /// <summary>A mail address belongs to one printer.</summary>
    public async Task SetMailAsync(string id, string mail, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE print_printer SET mail = NULL WHERE mail = @mail; UPDATE print_printer SET mail = @mail, used_at = @now WHERE id = @id",
            new
            {
                id,
                mail,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    public async Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_printer WHERE id = @id; DELETE FROM print_printer_job WHERE printer = @id",
            new { id },
            cancellationToken
        );

    public async Task DeleteAllAsync(long member, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM print_printer WHERE member = @member", new { member }, cancellationToken);

    /// <summary>Adds a pending job, unless there is one for this file; the oldest beyond <see cref="MaxJobs"/> go.</summary>
    public async Task<PrinterJob> AddJobAsync(
        string printer,
        Guid file,
        string name,
        string user,
        PrintTicket ticket,
        CancellationToken cancellationToken
    )
    {
        await tables.WriteAsync(
            $"""
            INSERT INTO print_printer_job (printer, file, name, user_name, ticket, state, created_at)
            VALUES (@printer, @file, @name, @user, @ticket, {(int)
                PrinterJobState.Pending}, @now) ON CONFLICT (file) DO NOTHING;
            DELETE FROM print_printer_job WHERE printer = @printer
              AND id <= (SELECT id FROM print_printer_job WHERE printer = @printer ORDER BY id DESC LIMIT 1 OFFSET {MaxJobs});
            UPDATE print_printer SET used_at = @now WHERE id = @printer
            """,
            new
            {
                printer,
                file,
                name = ColumnText.Cut(name),
                user = ColumnText.Cut(user),
                ticket = ColumnTypes.Json(ticket),
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        return await tables.FindAsync(
            $"{Jobs} AND j.file = @file",
            new
            {
                printer,
                file,
                now = time.GetUtcNow(),
            },
            ReadJob,
            cancellationToken
        ) ?? throw new IOException("The job was displaced by newer ones.");
    }

    public ValueTask<PrinterJob?> FindJobAsync(string printer, int id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{Jobs} AND j.id = @id",
            new
            {
                printer,
                id,
                now = time.GetUtcNow(),
            },
            ReadJob,
            cancellationToken
        );

    /// <summary>The newest first.</summary>
    public ValueTask<ImmutableArray<PrinterJob>> ListJobsAsync(string printer, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"{Jobs} ORDER BY j.id DESC LIMIT {MaxJobs}",
            new { printer, now = time.GetUtcNow() },
            ReadJob,
            cancellationToken
        );

    /// <summary>A job only moves on, and ends once; false when it is further already.</summary>
    public async Task<bool> AdvanceAsync(PrinterJob job, PrinterJobState state, string? problem = null) =>
        await tables.WriteAsync(
            $"""
            UPDATE print_printer_job SET state = @state, problem = @problem{(
                state >= PrinterJobState.Canceled ? ", ended_at = @now" : ""
            )}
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
        ) == 1;

    /// <summary>Deletes old jobs, and the printers of those who are members no more.</summary>
    /// <remarks>Also deletes the confirmation codes that no longer count for a rate limit.</remarks>
    public async Task ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            "DELETE FROM print_mail_code WHERE created_at < @since",
            new { since = time.GetUtcNow() - MailCodeStore.Window },
            cancellationToken
        );
        await Tables.DeleteInStepsAsync(limit =>
            tables.WriteAsync(
                "DELETE FROM print_printer_job WHERE id IN (SELECT id FROM print_printer_job WHERE created_at < @before LIMIT @limit)",
                new { before, limit },
                cancellationToken
            )
        );
        await Tables.DeleteInStepsAsync(limit =>
            tables.WriteAsync(
                "DELETE FROM print_printer WHERE id IN (SELECT id FROM print_printer p WHERE NOT EXISTS (SELECT 1 FROM print_member m WHERE m.id = p.member) LIMIT @limit)",
                new { limit },
                cancellationToken
            )
        );
    }

    private static PersonalPrinter Read(DbDataReader row) =>
        new(row.GetString(0), row.GetInt64(1), row.GetString(2), row.GetString(3), row.TextOrNull(4));

    private PrinterJob ReadJob(DbDataReader row)
    {
        var job = new PrinterJob(
            (int)row.GetInt64(0),
            row.Uuid(1),
            row.GetString(2),
            row.GetString(3),
            row.Json<PrintTicket>(4),
            (PrinterJobState)row.GetInt32(5),
            row.TextOrNull(6),
            row.Time(7),
            row.TimeOrNull(8),
            row.TextOrNull(9)
        );
        return job.HasEnded || job.CreatedAt + JobPatience > time.GetUtcNow()
            ? job
            : job with
            {
                State = PrinterJobState.Aborted,
                EndedAt = job.CreatedAt + JobPatience,
            };
    }
}
