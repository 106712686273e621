using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Reads and erases a member's rows across the printing tables.</summary>
/// <remarks>Each list is sorted newest first, and has up to one more row than an export holds.</remarks>
internal sealed class MemberDataStore(Tables tables)
{
    /// <summary>The values before and after each change in the journal of imports.</summary>
    private const string ImportedValuesSql = """
        (SELECT import_id, member, old_surname AS surname, old_union AS union_number, old_student AS student_number,
          old_limit AS sheets, old_daily_limit AS daily_sheets, old_group AS group_id, old_last_day AS last_day
        FROM print_import_change WHERE old_surname IS NOT NULL
        UNION ALL SELECT import_id, member, new_surname, new_union, new_student, new_limit, new_daily_limit,
          new_group, new_last_day
        FROM print_import_change WHERE new_surname IS NOT NULL) AS imported
        """;

    /// <summary>Returns a deleted member whose erasure is not finished, or null.</summary>
    public ValueTask<PrintOwner?> FindDeletedAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<PrintOwner>(
            "SELECT id, surname, union_number, student_number FROM print_deleted_member WHERE id = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<ImmutableArray<long>> ListDeletedIdsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<long>("SELECT id FROM print_deleted_member", parameters: null, cancellationToken);

    /// <summary>Returns the IDs that have a limit or a printer, but neither a member nor a pending erasure.</summary>
    public ValueTask<ImmutableArray<long>> ListFormerIdsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<long>(
            """
            SELECT member FROM (SELECT member FROM print_limit UNION SELECT member FROM print_printer) AS known
            WHERE NOT EXISTS (SELECT 1 FROM print_member WHERE id = known.member)
              AND NOT EXISTS (SELECT 1 FROM print_deleted_member WHERE id = known.member)
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the surnames and numbers that are in the journal of imports, but not in the list.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> ListReplacedIdentitiesAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<PrintOwner>(
            $"""
            SELECT DISTINCT member AS id, surname, union_number, student_number FROM {ImportedValuesSql}
            WHERE NOT EXISTS (
              SELECT 1 FROM print_member listed WHERE listed.id = imported.member AND listed.surname = imported.surname
                AND listed.union_number IS NOT DISTINCT FROM imported.union_number
                AND listed.student_number IS NOT DISTINCT FROM imported.student_number)
            ORDER BY id, surname, union_number, student_number
            """,
            parameters: null,
            cancellationToken
        );

    public ValueTask<ImmutableArray<ImportedRow>> ListImportedValuesAsync(
        long member,
        CancellationToken cancellationToken
    ) =>
        ListAsync<ImportedRow>(
            $"""
            SELECT started_at, surname, union_number, student_number, sheets, daily_sheets, last_day,
              (SELECT name FROM print_group WHERE print_group.id = group_id) AS group_name
            FROM {ImportedValuesSql} LEFT JOIN print_import ON print_import.id = import_id
            WHERE member = @member ORDER BY place DESC, surname
            """,
            member,
            cancellationToken
        );

    public ValueTask<DateTimeOffset?> FindLastUseAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT used_at FROM print_member WHERE id = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<QuotaLimits?> FindLimitAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<QuotaLimits>(
            "SELECT sheets AS monthly, daily_sheets AS daily FROM print_limit WHERE member = @id",
            new { id },
            cancellationToken
        );

    public ValueTask<MembershipRow?> FindMembershipAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<MembershipRow>(
            """
            SELECT name AS group_name, last_day FROM print_limit LEFT JOIN print_group ON print_group.id = group_id
            WHERE member = @id
            """,
            new { id },
            cancellationToken
        );

    public ValueTask<ImmutableArray<GrantRow>> ListGrantsAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<GrantRow>(
            "SELECT at, sheets FROM print_grant WHERE member = @member ORDER BY at DESC",
            member,
            cancellationToken
        );

    public ValueTask<ImmutableArray<PrintRow>> ListPrintsAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<PrintRow>(
            """
            SELECT fact.at, fact.sheets, fact.released, fact.is_refunded,
              (SELECT name FROM print_group WHERE print_group.id = fact.group_id) AS group_name,
              coalesce(token.name, fact.terminal) AS terminal
            FROM print_fact fact LEFT JOIN api_token token ON token.id = fact.terminal
            WHERE fact.member = @member ORDER BY fact.at DESC
            """,
            member,
            cancellationToken
        );

    public ValueTask<ImmutableArray<RefundRequestRow>> ListRefundRequestsAsync(
        long member,
        CancellationToken cancellationToken
    ) =>
        ListAsync<RefundRequestRow>(
            $"""
            SELECT request.asked_at, request.printed_at, request.sheets, {RefundRequestStore.StatusSql} AS status,
              coalesce(token.name, request.terminal) AS terminal
            FROM {RefundRequestStore.RequestsSql} LEFT JOIN api_token token ON token.id = request.terminal
            WHERE request.member = @member ORDER BY request.asked_at DESC
            """,
            member,
            cancellationToken
        );

    public ValueTask<ImmutableArray<PrinterRow>> ListPrintersAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<PrinterRow>(
            """
            SELECT surname, language, mail, created_at, used_at FROM print_printer
            WHERE member = @member ORDER BY created_at DESC
            """,
            member,
            cancellationToken
        );

    public ValueTask<ImmutableArray<JobRow>> ListPrinterJobsAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<JobRow>(
            """
            SELECT job.name, job.user_name, job.state, job.created_at, printer.surname
            FROM print_printer printer JOIN print_printer_job job ON job.printer = printer.id
            WHERE printer.member = @member ORDER BY job.id DESC
            """,
            member,
            cancellationToken
        );

    public ValueTask<ImmutableArray<CodeRow>> ListMailCodesAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<CodeRow>(
            "SELECT address, caller, created_at FROM print_mail_code WHERE member = @member ORDER BY id DESC",
            member,
            cancellationToken
        );

    /// <summary>Returns the IP addresses from which the member's files were sent.</summary>
    public ValueTask<ImmutableArray<string>> ListIpAddressesAsync(long member, CancellationToken cancellationToken) =>
        ListAsync<string>(
            """
            SELECT address FROM print_kept WHERE member = @member AND address IS NOT NULL
            GROUP BY address ORDER BY max(until) DESC
            """,
            member,
            cancellationToken
        );

    /// <summary>Anonymises the members' prints, and deletes their rows that no grain owns.</summary>
    /// <remarks>An upload in progress notices that its <c>print_kept</c> row is gone, and stops.</remarks>
    public async Task EraseAsync(IEnumerable<long> members, CancellationToken cancellationToken)
    {
        var rows = ColumnTypes.ToJson(members.Select(id => new { id }));
        var idsSql = $"(SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})";
        var lastDay = await tables.FindAsync<int?>(
            $"SELECT max(day) FROM print_fact WHERE member IN {idsSql} AND sheets > 0",
            new { rows },
            cancellationToken
        );
        await tables.WriteAsync([PrintLog.MarkMembersIncomplete(lastDay)], cancellationToken);
        await Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                $"""
                UPDATE print_fact SET member = NULL
                WHERE place IN (SELECT place FROM print_fact WHERE member IN {idsSql} LIMIT @limit)
                """,
                new { rows, limit },
                cancellationToken
            )
        );
        await tables.WriteAsync(
            $"""
            DELETE FROM print_kept WHERE member IN {idsSql};
            DELETE FROM print_refund_request WHERE member IN {idsSql};
            DELETE FROM print_mail_code WHERE member IN {idsSql};
            DELETE FROM print_deleted_member WHERE id IN {idsSql}
            """,
            new { rows },
            cancellationToken
        );
    }

    /// <summary>Ensures that no future member gets this ID.</summary>
    /// <remarks>
    /// Restoring an old backup winds the IDs back, while the list of erasures is kept. The next restore would erase a
    /// new member who had been given an erased member's ID.
    /// </remarks>
    public async Task RetireIdAsync(long id, CancellationToken cancellationToken)
    {
        const string postgresSql = """
            SELECT setval(pg_get_serial_sequence('print_member', 'id'), @id)
            WHERE nextval(pg_get_serial_sequence('print_member', 'id')) < @id
            """;
        const string sqliteSql = """
            INSERT INTO sqlite_sequence (name, seq) SELECT 'print_member', 0
            WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = 'print_member');
            UPDATE sqlite_sequence SET seq = @id WHERE name = 'print_member' AND seq < @id
            """;

        // Ignore a made-up ID, which could use up all remaining ones.
        if (id <= int.MaxValue)
        {
            await tables.WriteAsync(tables.IsPostgres ? postgresSql : sqliteSql, new { id }, cancellationToken);
        }
    }

    private ValueTask<ImmutableArray<T>> ListAsync<T>(string sql, long member, CancellationToken cancellationToken) =>
        tables.ListAsync<T>($"{sql} LIMIT {PersonalDataSection.MaxItems + 1}", new { member }, cancellationToken);

    public sealed record ImportedRow(
        DateTimeOffset? StartedAt,
        string Surname,
        string? UnionNumber,
        string? StudentNumber,
        int? Sheets,
        int? DailySheets,
        string? GroupName,
        DateOnly? LastDay
    );

    public sealed record MembershipRow(string? GroupName, DateOnly? LastDay);

    public sealed record GrantRow(DateTimeOffset At, int Sheets);

    public sealed record PrintRow(
        DateTimeOffset At,
        int Sheets,
        string Terminal,
        int Released,
        bool IsRefunded,
        string? GroupName = null
    );

    public sealed record RefundRequestRow(
        DateTimeOffset AskedAt,
        DateTimeOffset PrintedAt,
        int Sheets,
        string Terminal,
        RefundStatus Status
    );

    public sealed record PrinterRow(
        string Surname,
        string Language,
        string? Mail,
        DateTimeOffset CreatedAt,
        DateTimeOffset? UsedAt
    );

    public sealed record JobRow(
        string Name,
        string UserName,
        PrinterJobState State,
        DateTimeOffset CreatedAt,
        string Surname
    );

    public sealed record CodeRow(string Address, string Caller, DateTimeOffset CreatedAt);
}
