namespace Actors.Printing;

/// <summary>Reads the records of prints. <see cref="PrintLedger"/> writes them.</summary>
public sealed class PrintRecords(Tables tables)
{
    /// <summary>Puts the print first that stands for its file: one in progress, or else the last to have ended.</summary>
    internal const string CurrentFirstSql = "held > 0 DESC, changed_at DESC, place DESC";

    /// <summary>The condition of the index on terminal and job. SQLite uses the index only if a query repeats it.</summary>
    private const string IsUnconfirmedSql = "fact.phase < 3";

    private const string FromSql = "print_fact fact LEFT JOIN print_refund_request request ON request.id = fact.id";

    private const string Columns = $"""
        fact.id, fact.file, fact.member, fact.terminal, fact.job, fact.ordinal, fact.options, fact.ordered,
        fact.queued_at, fact.at, fact.state, fact.phase, fact.reason, fact.fault, fact.sheet, fact.sheets,
        fact.released, fact.is_refunded, {RefundRequestStore.StatusSql} AS refund
        """;

    private const string NewestFirstSql = "fact.queued_at DESC, fact.place DESC";

    public async Task<PrintRecord?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        (await ListAsync("fact.id = @id", new { id }, cancellationToken)).FirstOrDefault();

    /// <summary>Returns the print that stands for a file, or null if it has none.</summary>
    public async Task<PrintRecord?> FindCurrentAsync(Guid file, CancellationToken cancellationToken) =>
        (
            await ListAsync($"fact.file = @file ORDER BY {CurrentFirstSql} LIMIT 1", new { file }, cancellationToken)
        ).FirstOrDefault();

    /// <summary>Returns all prints of these files, newest first.</summary>
    public ValueTask<ImmutableArray<PrintRecord>> ListOfFilesAsync(
        IEnumerable<Guid> files,
        CancellationToken cancellationToken
    ) => ListOfFilesAsync(files, "TRUE", cancellationToken);

    /// <summary>Returns the prints of these files that are in a terminal's queue, newest first.</summary>
    public ValueTask<ImmutableArray<PrintRecord>> ListOpenOfFilesAsync(
        IEnumerable<Guid> files,
        CancellationToken cancellationToken
    ) => ListOfFilesAsync(files, "fact.phase = 0", cancellationToken);

    /// <summary>Returns a page of a member's prints that have a charge or a request for a refund, newest first.</summary>
    public async Task<ListPage<PrintRecord>> ListOfMemberAsync(
        long member,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.PageAsync<Row>(
            new(Columns, FromSql, "fact.at DESC, fact.place DESC")
            {
                Where = "fact.member = @member AND (fact.sheets > 0 OR request.id IS NOT NULL)",
            },
            query,
            new { member },
            cancellationToken
        );
        return page.Select(row => row.ToRecord());
    }

    /// <summary>Returns the sheets that the prints of a member, or of all guests, hold.</summary>
    internal ValueTask<ImmutableArray<SheetReservation>> ListHeldAsync(
        long member,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<SheetReservation>(
            "SELECT id AS print, held AS sheets, file FROM print_fact WHERE member = @member AND held > 0",
            new { member },
            cancellationToken
        );

    /// <summary>Returns the terminals that have a print of a member, or of any guest, in their queues.</summary>
    internal ValueTask<ImmutableArray<string>> ListTerminalsOfMemberAsync(
        long member,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"SELECT DISTINCT terminal FROM print_fact fact WHERE {IsUnconfirmedSql} AND phase = 0 AND member = @member",
            new { member },
            cancellationToken
        );

    /// <summary>Returns the prints of a job that a report can still change, in order.</summary>
    internal ValueTask<ImmutableArray<PrintRecord>> ListOfJobAsync(
        string terminal,
        Guid job,
        CancellationToken cancellationToken
    ) =>
        ListAsync(
            $"{IsUnconfirmedSql} AND fact.terminal = @terminal AND fact.job = @job ORDER BY fact.ordinal",
            new { terminal, job },
            cancellationToken
        );

    /// <param name="phase">Any but <see cref="PrintPhase.Confirmed"/>.</param>
    internal ValueTask<ImmutableArray<PrintRecord>> ListOfTerminalAsync(
        string terminal,
        PrintPhase phase,
        CancellationToken cancellationToken
    ) =>
        ListAsync(
            $"{IsUnconfirmedSql} AND fact.terminal = @terminal AND fact.phase = @phase",
            new { terminal, phase = (int)phase },
            cancellationToken
        );

    private ValueTask<ImmutableArray<PrintRecord>> ListOfFilesAsync(
        IEnumerable<Guid> files,
        string condition,
        CancellationToken cancellationToken
    ) =>
        ListAsync(
            $"""
            fact.file IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")}) AND {condition}
            ORDER BY {NewestFirstSql}
            """,
            new { rows = ColumnTypes.ToJson(files.Select(id => new { id })) },
            cancellationToken
        );

    private ValueTask<ImmutableArray<PrintRecord>> ListAsync(
        string condition,
        object parameters,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {Columns} FROM {FromSql} WHERE {condition}",
            parameters,
            (Row row) => row.ToRecord(),
            cancellationToken
        );

    private sealed record Row(
        Guid Id,
        Guid File,
        long? Member,
        string Terminal,
        Guid? Job,
        int Ordinal,
        string? Options,
        int Ordered,
        DateTimeOffset QueuedAt,
        DateTimeOffset At,
        PrintState State,
        PrintPhase Phase,
        string? Reason,
        string? Fault,
        int? Sheet,
        int Sheets,
        int Released,
        bool IsRefunded,
        RefundStatus? Refund
    )
    {
        public PrintRecord ToRecord() =>
            new(
                Id,
                File,
                Member,
                Terminal,
                Job,
                Ordinal,
                ColumnTypes.FromJsonOrNull<PrintOptions>(Options),
                Ordered,
                QueuedAt,
                At,
                State,
                Phase,
                Reason,
                Fault,
                Sheet,
                Sheets,
                Released,
                IsRefunded,
                Refund
            );
    }
}
