namespace Actors.Printing;

/// <summary>Writes a batch of changes to the members and to the journal, in one transaction.</summary>
/// <remarks>If the list no longer is as the changes expect, a write changes no member and returns false.</remarks>
public sealed class MemberChangeWriter(Tables tables, MemberNameCopies nameCopies, TimeProvider time)
{
    /// <summary>True if this transaction has passed the check. Every statement after the check includes it.</summary>
    private const string IsCheckedSql = "EXISTS (SELECT 1 FROM print_import WHERE id = @importId AND etag = @etag)";

    /// <summary>The ID of a change's member, which a new member has only once the change is applied.</summary>
    private const string MemberIdSql = """
        coalesce(item.member, (SELECT id FROM print_member WHERE union_number = item.new_union),
          (SELECT id FROM print_member WHERE student_number = item.new_student))
        """;

    private string ItemsSql =>
        tables.JsonRowsSql(
            "@rows",
            "unit integer, member bigint, is_merge boolean, sets_terms boolean, new_key text, "
                + "old_surname text, old_union text, old_student text, old_limit integer, old_daily_limit integer, "
                + "old_group bigint, old_last_day text, old_as_imported text, "
                + "new_surname text, new_union text, new_student text, new_limit integer, new_daily_limit integer, "
                + "new_group bigint, new_last_day text, new_as_imported text"
        );

    /// <remarks>A member who comes back needs a journal row, because an erasure may have just deleted it.</remarks>
    private string HasConflictSql =>
        $"""
            EXISTS (SELECT 1 FROM {ItemsSql} WHERE NOT {MemberImportSql.IsStored("old")}
              OR EXISTS (SELECT 1 FROM print_group WHERE id = item.new_group AND name_key IS NULL)
              OR (item.new_surname IS NULL AND NOT item.is_merge AND NOT {MemberImportSql.IsUnused("item.member")})
              OR (item.old_surname IS NULL AND item.member IS NOT NULL
                AND NOT EXISTS (SELECT 1 FROM print_import_change WHERE member = item.member)))
            OR EXISTS (
              SELECT id FROM print_member WHERE union_number IN (SELECT new_union FROM {ItemsSql})
              UNION SELECT id FROM print_member WHERE student_number IN (SELECT new_student FROM {ItemsSql})
              EXCEPT SELECT member FROM {ItemsSql})
            OR EXISTS (
              SELECT 1 FROM print_import_change item
              WHERE import_id = @importId AND unit IN (SELECT unit FROM {ItemsSql})
                AND {MemberImportSql.IsDecidedSince})
            """;

    /// <remarks>Student numbers are released first, because their unique index is checked after each row.</remarks>
    private string ApplySql =>
        $"""
            DELETE FROM print_member
            WHERE id IN (SELECT member FROM {ItemsSql} WHERE new_surname IS NULL) AND {IsCheckedSql};
            UPDATE print_member SET student_number = NULL
            WHERE id IN (SELECT member FROM {ItemsSql} WHERE old_student IS DISTINCT FROM new_student)
              AND {IsCheckedSql};
            INSERT INTO print_member (id, surname, union_number, student_number, search_key, used_at,
              has_imported_numbers)
            SELECT member, new_surname, new_union, new_student, new_key, @now, TRUE FROM {ItemsSql}
            WHERE member IS NOT NULL AND new_surname IS NOT NULL AND {IsCheckedSql}
            ON CONFLICT (id) DO UPDATE SET surname = excluded.surname, union_number = excluded.union_number,
              student_number = excluded.student_number, search_key = excluded.search_key,
              has_imported_numbers = print_member.has_imported_numbers
                OR print_member.union_number IS DISTINCT FROM excluded.union_number
                OR print_member.student_number IS DISTINCT FROM excluded.student_number;
            INSERT INTO print_member (surname, union_number, student_number, search_key, used_at, has_imported_numbers)
            SELECT new_surname, new_union, new_student, new_key, @now, TRUE FROM {ItemsSql}
            WHERE member IS NULL AND {IsCheckedSql};
            DELETE FROM print_limit
            WHERE member IN (SELECT member FROM {ItemsSql} WHERE new_surname IS NULL) AND {IsCheckedSql};
            INSERT INTO print_limit (member, sheets, daily_sheets, group_id, last_day, as_imported)
            SELECT {MemberIdSql}, new_limit, new_daily_limit, new_group, new_last_day, new_as_imported
            FROM {ItemsSql} WHERE sets_terms AND {IsCheckedSql}
            ON CONFLICT (member) DO UPDATE SET sheets = excluded.sheets, daily_sheets = excluded.daily_sheets,
              group_id = excluded.group_id, last_day = excluded.last_day, as_imported = excluded.as_imported;
            {nameCopies.GetUpdateSql(IsCheckedSql)}
            """;

    /// <param name="remaining">The number of the import's changes that follow this batch.</param>
    internal Task<bool> SaveAsync(
        Guid importId,
        IReadOnlyList<MemberChange> changes,
        int remaining,
        CancellationToken cancellationToken
    )
    {
        var journalSql = $"""
            INSERT INTO print_import_change (import_id, unit, member, {MemberChangeRow.ValueColumns})
            SELECT @importId, unit, {MemberIdSql}, {MemberChangeRow.ValueColumns}
            FROM {ItemsSql} WHERE {IsCheckedSql}
            """;
        return WriteAsync(importId, changes, journalSql, saved: changes.Count, remaining, cancellationToken);
    }

    /// <param name="changes">The inverted changes of complete units.</param>
    internal Task<bool> UndoAsync(
        Guid importId,
        IReadOnlyList<MemberChange> changes,
        CancellationToken cancellationToken
    )
    {
        var journalSql = $"""
            UPDATE print_import_change SET confirmed_by = NULL WHERE confirmed_by = @importId AND {IsCheckedSql};
            DELETE FROM print_import_change
            WHERE import_id = @importId AND unit IN (SELECT unit FROM {ItemsSql}) AND {IsCheckedSql};
            {MemberGroupStore.GetUndoSql("@importId")} AND {IsCheckedSql}
            """;
        return WriteAsync(importId, changes, journalSql, saved: -changes.Count, remaining: 0, cancellationToken);
    }

    private static string ToJson(IEnumerable<MemberChange> changes) =>
        ColumnTypes.ToJson(
            changes.Select(change => new
            {
                change.Unit,
                change.Member,
                change.IsMerge,
                SetsTerms = change.New is not null && change.OldTerms != change.NewTerms,
                OldSurname = change.Old?.Surname,
                OldUnion = change.Old?.UnionNumber,
                OldStudent = change.Old?.StudentNumber,
                OldLimit = change.OldTerms.Values.Monthly,
                OldDailyLimit = change.OldTerms.Values.Daily,
                OldGroup = change.OldTerms.Values.Group,
                OldLastDay = change.OldTerms.Values.LastDay,
                OldAsImported = change.OldTerms.WriteAsImported(),
                NewSurname = change.New?.Surname,
                NewUnion = change.New?.UnionNumber,
                NewStudent = change.New?.StudentNumber,
                NewLimit = change.NewTerms.Values.Monthly,
                NewDailyLimit = change.NewTerms.Values.Daily,
                NewGroup = change.NewTerms.Values.Group,
                NewLastDay = change.NewTerms.Values.LastDay,
                NewAsImported = change.NewTerms.WriteAsImported(),
                NewKey = change.New is null ? null : MemberDirectory.GetSearchKey(change.New),
            })
        );

    private async Task<bool> WriteAsync(
        Guid importId,
        IReadOnlyList<MemberChange> changes,
        string journalSql,
        int saved,
        int remaining,
        CancellationToken cancellationToken
    )
    {
        var renamed = changes
            .Where(change => change is { Old: not null, New: not null } && change.Old != change.New)
            .ToDictionary(change => change.Member!.Value, change => (change.Old!.Surname, change.New!));
        var (files, printers) = await nameCopies.PrepareAsync(renamed, cancellationToken);

        var written = await tables.WriteAsync<int>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PrintMembers)}
            UPDATE print_import SET etag = @etag, saved = saved + @saved, remaining = @remaining
            WHERE id = @importId AND NOT ({HasConflictSql});
            {ApplySql};
            {journalSql};
            SELECT 1 WHERE {IsCheckedSql}
            """,
            new
            {
                importId,
                etag = Guid.NewGuid(),
                saved,
                remaining,
                rows = ToJson(changes),
                files,
                printers,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        return !written.IsEmpty;
    }
}
