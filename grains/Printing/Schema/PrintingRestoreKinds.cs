namespace Actors.Printing;

/// <summary>What a restore keeps and counts of members, files and terminals.</summary>
internal static class PrintingRestoreKinds
{
    private const string IsRemovedMemberSql = "id NOT IN (SELECT id FROM replaced.print_member)";

    /// <summary>
    /// A restore revokes a printer link by giving it this surname. A link whose surname has changed in any other way
    /// belongs to a renamed member, and stays valid.
    /// </summary>
    private const string RevokedSurname = "REVOKED LINK";

    private static readonly ComparedTable s_members = new("print_member", "id");
    private static readonly ComparedTable s_limits = new("print_limit", "member", "sheets, daily_sheets, last_day");
    private static readonly ComparedTable s_printers = new("print_printer", "id", "surname, mail");
    private static readonly ComparedTable s_terminals = ComparedTable.ForState(TerminalState.Name);
    private static readonly ComparedTable s_files = ComparedTable.ForState(PrintFileState.Name);

    public static IReadOnlyList<RestoreKind> Withdrawals { get; } =
    [
        new("removed-terminals", Translatable("removed print terminals"), [s_terminals], KeepRemovedTerminalsAsync),
        new("removed-members", Translatable("removed members"), [s_members], KeepRemovedMembersAsync)
        {
            IsInferred = true,
        },
        // Groups come first, because a member's limit is compared with that of the group.
        RestoreKind.FromSql(
            "lowered-group-limits",
            Translatable("groups of members with a lower limit"),
            new("print_group", "id", "sheets, daily_sheets"),
            $"""
            UPDATE print_group AS own
            SET sheets = iif({IsLowerSql("sheets", "own.sheets")}, other.sheets, own.sheets),
              daily_sheets = iif({IsLowerSql("daily_sheets", "own.daily_sheets")}, other.daily_sheets, own.daily_sheets)
            FROM replaced.print_group other
            WHERE other.id = own.id AND own.name_key IS NOT NULL
              AND ({IsLowerSql("sheets", "own.sheets")} OR {IsLowerSql("daily_sheets", "own.daily_sheets")})
            """
        ) with
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "lowered-limits",
            Translatable("members who are blocked or have a lower limit"),
            s_limits,
            $"{KeepLowerLimitsSql("sheets")}; {KeepLowerLimitsSql("daily_sheets")}"
        ) with
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "earlier-last-days",
            Translatable("members with an earlier last day"),
            s_limits,
            """
            INSERT INTO print_limit (member, last_day)
            SELECT member, other.last_day FROM replaced.print_limit other LEFT JOIN main.print_limit own USING (member)
            WHERE member IN (SELECT id FROM main.print_member) AND other.last_day IS NOT NULL
              AND (own.last_day IS NULL OR other.last_day < own.last_day)
            ON CONFLICT (member) DO UPDATE SET last_day = excluded.last_day
            """
        ) with
        {
            IsInferred = true,
        },
        // A release never has fewer sheets than the restored prints have used.
        RestoreKind.FromSql(
            "withdrawn-releases",
            Translatable("print releases that were taken back"),
            new("print_release", "file", "sheets"),
            $"""
            UPDATE print_release SET sheets = max(other.sheets, {JobReleaseStore.UsedSql})
            FROM replaced.print_release other
            WHERE other.file = print_release.file AND other.sheets < print_release.sheets
            """
        ) with
        {
            IsInferred = true,
        },
        // The row is the only link to the printer's notifications, so the hourly job must erase it, as an unused one.
        // Until then, the link is refused because its surname is not the member's.
        RestoreKind.FromSql(
            "revoked-printers",
            Translatable("revoked printer links"),
            s_printers,
            $"""
            UPDATE print_printer SET surname = '{RevokedSurname}', used_at = 0
            WHERE surname <> '{RevokedSurname}'
              AND id NOT IN (SELECT id FROM replaced.print_printer WHERE surname <> '{RevokedSurname}')
            """
        ) with
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "removed-printer-addresses",
            Translatable("addresses that may no longer print by email"),
            s_printers,
            """
            UPDATE print_printer AS own SET mail = NULL FROM replaced.print_printer other
            WHERE other.id = own.id AND own.mail <> coalesce(other.mail, '')
            """
        ) with
        {
            IsInferred = true,
        },
        new("deleted-files", Translatable("deleted print files"), [s_files, s_terminals], KeepDeletedFilesAsync)
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "disabled-guest-printing",
            Translatable("guest printing that was switched off"),
            new("print_guest_setting", "id", "is_enabled"),
            """
            UPDATE print_guest_setting SET is_enabled = FALSE
            WHERE is_enabled AND id IN (SELECT id FROM replaced.print_guest_setting WHERE NOT is_enabled)
            """
        ),
        RestoreKind.FromDeletions(
            "ended-badge-pairings",
            Translatable("scanners that no longer print badges"),
            new("print_badge_pairing", "reader")
        ),
    ];

    public static IReadOnlyList<RestoreKind> Losses { get; } =
    [
        RestoreKind.FromAdditions("print-members", Translatable("members"), s_members),
        RestoreKind.FromAdditions("print-files", Translatable("print files"), new("print_file", "id")),
    ];

    private static string KeepLowerLimitsSql(string column) =>
        $"""
            INSERT INTO print_limit (member, {column})
            SELECT other.member, other.{column} FROM replaced.print_limit other
            LEFT JOIN main.print_limit own ON own.member = other.member
            LEFT JOIN main.print_group grouped ON grouped.id = own.group_id
            WHERE other.member IN (SELECT id FROM main.print_member)
              AND {IsLowerSql(column, $"own.{column}, grouped.{column}")}
            ON CONFLICT (member) DO UPDATE SET {column} = excluded.{column}
            """;

    /// <summary>Returns the condition that the limit of <c>other</c> is lower than in the backup.</summary>
    /// <remarks>
    /// Without a stored monthly limit, <c>Print:MonthlySheets</c> applies. Only 0 is sure not to exceed it.
    /// </remarks>
    /// <param name="restored">The backup's limits that come before the general one, separated by commas.</param>
    private static string IsLowerSql(string column, string restored)
    {
        var fallback = column == "sheets" ? 1 : int.MaxValue;
        return $"other.{column} < coalesce({restored}, (SELECT {column} FROM main.print_general_limit), {fallback})";
    }

    private static async Task<int> KeepRemovedTerminalsAsync(RestoreComparison comparison)
    {
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<TerminalState>(s_terminals))
        {
            if (pair is { Restored: { IsRemoved: false } terminal, Replaced.IsRemoved: true })
            {
                var removed = terminal.WithInitializedArrays() with { IsRemoved = true };
                await comparison.WriteStateAsync(s_terminals, pair.Key, removed);
                await comparison.ExecuteAsync(
                    "DELETE FROM print_terminal_printer WHERE terminal = @Id",
                    new { pair.Id }
                );
                count++;
            }
        }

        return count;
    }

    /// <summary>Does what <see cref="MemberDirectory.DeleteAsync"/> does, ahead of the erasure job.</summary>
    private static async Task<int> KeepRemovedMembersAsync(RestoreComparison comparison)
    {
        // A member whom an import has merged into another leaves the list without an erasure.
        await comparison.ExecuteAsync(
            $"""
            INSERT OR IGNORE INTO print_deleted_member (id, surname, union_number, student_number)
            SELECT id, surname, union_number, student_number FROM main.print_member
            WHERE {IsRemovedMemberSql}
              AND id IN (SELECT CAST(record_id AS integer) FROM erasure WHERE kind = '{MemberDataHandler.KindName}')
            """
        );
        return await comparison.ExecuteAsync($"DELETE FROM print_member WHERE {IsRemovedMemberSql}");
    }

    /// <summary>Lets the files expire. Their PINs stop working at once, and the hourly job deletes the rest.</summary>
    private static async Task<int> KeepDeletedFilesAsync(RestoreComparison comparison)
    {
        var now = comparison.Now;
        var deleted = new HashSet<Guid>();
        foreach (var pair in await comparison.ReadStatesAsync<PrintFileState>(s_files))
        {
            var later = pair.Replaced?.File;
            if (pair.Restored?.File is not { } file || file.ExpiresAt <= now)
            {
                continue;
            }

            if (later?.Id == file.Id && later.ExpiresAt > now)
            {
                continue;
            }

            await comparison.WriteStateAsync(
                s_files,
                pair.Key,
                new PrintFileState { File = file with { ExpiresAt = now } }
            );
            await comparison.ExecuteAsync(
                """
                DELETE FROM print_file WHERE id = @Id;
                UPDATE OR REPLACE print_file_expiry SET expires_at = @now WHERE pin = @pin AND expires_at > @now
                """,
                new
                {
                    file.Id,
                    pin = pair.Id,
                    now,
                }
            );
            deleted.Add(file.Id);
        }

        await ExpireQueuedFilesAsync(comparison, deleted);
        return deleted.Count;
    }

    /// <summary>A job has its own copy of each file's expiry time, which decides whether it is delivered.</summary>
    private static async Task ExpireQueuedFilesAsync(RestoreComparison comparison, HashSet<Guid> files)
    {
        foreach (var pair in await comparison.ReadStatesAsync<TerminalState>(s_terminals))
        {
            var terminal = pair.Restored?.WithInitializedArrays();
            if (terminal is not null && terminal.Items.Any(job => job.Item.Files.Any(IsDeleted)))
            {
                var expired = terminal with { Items = [.. terminal.Items.Select(ExpireFiles)] };
                await comparison.WriteStateAsync(s_terminals, pair.Key, expired);
            }
        }

        bool IsDeleted(QueuedFile file) => files.Contains(file.File);

        StoredQueueItem ExpireFiles(StoredQueueItem job)
        {
            var queued = job.Item.Files.Select(file =>
                IsDeleted(file) ? file with { ExpiresAt = comparison.Now } : file
            );
            return job with { Item = job.Item with { Files = [.. queued] } };
        }
    }
}
