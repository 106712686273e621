using Actors.Importing;

namespace Actors.Printing;

/// <summary>Saves imports of members in batches, and undoes them from their journal.</summary>
/// <remarks>
/// One transaction would block all other writes on SQLite. The cost is that an interrupted import keeps the batches
/// that it has saved.
/// </remarks>
public sealed class MemberImportStore(
    Tables tables,
    MemberDirectory members,
    QuotaStore quotas,
    MemberGroupStore groups,
    MemberChangeWriter writer,
    BulkWriteSize writeSize,
    TimeProvider time
)
{
    private const int MaxListed = 1_000;
    private const int MaxUndoAttempts = 3;

    private KnownMemberLoader Loader => new(tables, members, quotas, groups);

    /// <summary>Returns the members that the plan for a file needs.</summary>
    public Task<KnownMembers> LoadKnownAsync(ImportTable table, CancellationToken cancellationToken) =>
        Loader.LoadAsync(table, cancellationToken);

    public Task<KnownMembers> LoadKnownAsync(CancellationToken cancellationToken) =>
        Loader.LoadAllAsync(cancellationToken);

    /// <summary>Saves a plan. After an interruption, a new plan for the same file contains the rest.</summary>
    /// <param name="onSaved">Receives the number of changes saved so far, after each batch.</param>
    /// <returns>False if it stopped at a batch whose members have changed since the plan was made.</returns>
    /// <exception cref="BulkWriteInterruptedException">An outage has stopped it.</exception>
    public Task<bool> SaveAsync(
        Guid id,
        MemberImportPlan plan,
        Action<int> onSaved,
        CancellationToken cancellationToken
    ) =>
        BulkWrite.RunAsync(writeSize, plan.Changes.Count, onSaved, bulk =>
            SaveAsync(bulk, id, plan, cancellationToken)
        );

    /// <summary>Returns the latest import if it was interrupted and a plan is exactly its rest, or else null.</summary>
    /// <remarks>A plan that is saved under that ID continues the import, so that one undo covers the whole file.</remarks>
    public ValueTask<Guid?> FindInterruptedAsync(MemberImportPlan plan, CancellationToken cancellationToken) =>
        tables.FindAsync<Guid?>(
            $"""
            SELECT i.id FROM print_import i
            WHERE i.place = (SELECT max(place) FROM print_import) AND i.remaining > 0 AND i.remaining = @total
              AND (SELECT count(*) FROM print_import_change WHERE import_id = i.id AND new_surname IS NOT NULL) <= @listed
              AND NOT EXISTS (
                SELECT 1 FROM print_import_change c
                WHERE c.import_id = i.id AND c.member IN (SELECT item.member FROM {tables.JsonRowsSql(
                "@rows",
                "member bigint"
            )}))
            """,
            new
            {
                total = plan.Changes.Count,
                listed = plan.ListedIds.Count,
                rows = ColumnTypes.ToJson(
                    plan.Changes.Where(change => change.Member is not null).Select(change => new { change.Member })
                ),
            },
            cancellationToken
        );

    /// <summary>Returns the latest import, unless it has finished or was undone.</summary>
    public ValueTask<UnfinishedMemberImport?> FindUnfinishedAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<UnfinishedMemberImport>(
            """
            SELECT started_at, saved, saved + remaining AS total FROM print_import
            WHERE place = (SELECT max(place) FROM print_import) AND remaining > 0
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the latest 1,000 imports of which something can be undone, newest first.</summary>
    public ValueTask<ImmutableArray<UndoableImport>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<UndoableImport>(
            $"""
            SELECT id, started_at AS imported_at, total AS count, saved - total AS kept_count, FALSE AS is_renewal,
              remaining > 0 AS is_unfinished
            FROM print_import JOIN (
              SELECT import_id, CAST(sum(amount) AS bigint) AS total
              FROM ({MemberImportSql.SelectUndoableUnits("TRUE")}) AS units GROUP BY import_id
            ) AS undoable ON undoable.import_id = print_import.id
            ORDER BY place DESC LIMIT @MaxListed
            """,
            new { MaxListed },
            cancellationToken
        );

    /// <summary>Returns the latest 1,000 imports that are not undone. It does not read their journal.</summary>
    public ValueTask<ImmutableArray<Guid>> ListIdsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<Guid>(
            "SELECT id FROM print_import WHERE saved > 0 ORDER BY place DESC LIMIT @MaxListed",
            new { MaxListed },
            cancellationToken
        );

    /// <summary>Returns the unit of each change that can be undone, in ascending order.</summary>
    public async ValueTask<ImmutableArray<int>> ListUndoableUnitsAsync(Guid id, CancellationToken cancellationToken)
    {
        var units = await tables.ListAsync<UnitRow>(
            $"SELECT unit, amount FROM ({MemberImportSql.SelectUndoableUnits("import_id = @id")}) AS units ORDER BY unit",
            new { id },
            cancellationToken
        );
        return [.. units.SelectMany(row => Enumerable.Repeat(row.Unit, (int)row.Amount))];
    }

    /// <summary>Names the members that the undo of an import leaves, or has left, each with a number.</summary>
    public ValueTask<ImmutableArray<string>> ListKeptAsync(Guid id, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            SELECT coalesce(listed.surname, kept.new_surname, kept.old_surname) AS surname,
              coalesce(listed.union_number, listed.student_number, kept.new_union, kept.new_student,
                kept.old_union, kept.old_student) AS number
            FROM print_import_change kept LEFT JOIN print_member listed ON listed.id = kept.member
            WHERE kept.import_id = @id AND kept.unit IN (
              SELECT unit FROM print_import_change WHERE import_id = @id
              EXCEPT SELECT unit FROM ({MemberImportSql.SelectUndoableUnits("import_id = @id")}) AS units)
            ORDER BY 1, 2
            """,
            new { id },
            (NameRow row) => ImportRow.JoinDetails(row.Surname, row.Number),
            cancellationToken
        );

    /// <summary>Undoes what can be undone of a range of units. Returns false if their members keep changing.</summary>
    internal async Task<bool> UndoAsync(Guid id, int first, int last, CancellationToken cancellationToken)
    {
        var unitsSql = MemberImportSql.SelectUndoableUnits("import_id = @id AND unit BETWEEN @first AND @last");
        for (var attempt = 0; attempt < MaxUndoAttempts; attempt++)
        {
            var changes = await tables.ListAsync(
                $"""
                SELECT unit, member, {MemberChangeRow.ValueColumns} FROM print_import_change
                WHERE import_id = @id AND unit BETWEEN @first AND @last
                  AND unit IN (SELECT unit FROM ({unitsSql}) AS units)
                """,
                new
                {
                    id,
                    first,
                    last,
                },
                (MemberChangeRow row) => row.Invert(),
                cancellationToken
            );
            if (changes.IsEmpty || await writer.UndoAsync(id, changes, cancellationToken))
            {
                return true;
            }
        }

        return false;
    }

    internal async Task DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        // The import goes first, so that a half-deleted journal cannot be undone.
        await tables.WriteAsync(
            "DELETE FROM print_import WHERE started_at < @before",
            new { before },
            cancellationToken
        );
        await Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_import_change WHERE (import_id, unit, member) IN (
                  SELECT import_id, unit, member FROM print_import_change
                  WHERE import_id NOT IN (SELECT id FROM print_import) LIMIT @limit)
                """,
                new { limit },
                cancellationToken
            )
        );
    }

    private async Task<bool> SaveAsync(
        BulkWrite bulk,
        Guid id,
        MemberImportPlan plan,
        CancellationToken cancellationToken
    )
    {
        var total = plan.Changes.Count;

        // The units of a continued import follow those that it has saved.
        var firstUnits = await tables.WriteAsync<int>(
            """
            INSERT INTO print_import (id, started_at, saved, remaining) VALUES (@id, @now, 0, @total)
            ON CONFLICT (id) DO NOTHING;
            SELECT coalesce(max(unit) + 1, 0) FROM print_import_change WHERE import_id = @id
            """,
            new
            {
                id,
                now = time.GetUtcNow(),
                total,
            },
            cancellationToken
        );
        await MarkAsActiveAsync(plan.ListedIds, cancellationToken);

        var groupIds = await groups.SaveImportedAsync(id, plan.Groups, cancellationToken);
        var changes = plan.Changes.Select(change =>
            change with
            {
                Unit = firstUnits[0] + change.Unit,
                NewTerms = change.NewTerms.WithGroupIds(groupIds),
            }
        );

        foreach (var batch in MemberChangeUnits.Batch(changes, bulk.BatchSize))
        {
            if (!await writer.SaveAsync(id, batch, remaining: total - bulk.Saved - batch.Count, cancellationToken))
            {
                return false;
            }

            bulk.ReportSaved(batch.Count);
        }

        // A file that changes nothing is a repeat, and must not stand in the way of the first one's undo.
        if (total > 0)
        {
            await ConfirmEarlierChangesAsync(id, plan, cancellationToken);
        }

        return true;
    }

    /// <summary>Marks the earlier changes that an import asks for again, although it has no change for them.</summary>
    /// <remarks>
    /// A row says nothing about a block by staff. A member who is removed a second time had another ID by then.
    /// </remarks>
    private async Task ConfirmEarlierChangesAsync(Guid id, MemberImportPlan plan, CancellationToken cancellationToken)
    {
        const string ConfirmSql =
            "UPDATE print_import_change SET confirmed_by = @id WHERE confirmed_by IS NULL AND import_id <> @id";
        var termsSql = plan.StatesTerms ? "old_as_imported IS DISTINCT FROM new_as_imported" : "FALSE";
        var changed = plan.Changes.Select(change => change.Member).OfType<long>();
        foreach (var batch in plan.ListedIds.Except(changed).Chunk(writeSize.Current))
        {
            await WriteAsync(
                $"""
                {ConfirmSql} AND member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})
                  AND (old_surname IS DISTINCT FROM new_surname OR old_union IS DISTINCT FROM new_union
                    OR old_student IS DISTINCT FROM new_student OR {termsSql})
                """,
                ColumnTypes.ToJson(batch.Select(member => new { id = member }))
            );
        }

        var numbers = tables.JsonRowsSql("@rows", "union_number text, student_number text");
        var removed = plan.Changes.Where(change => change.New is null).Select(change => change.Old!);
        foreach (var batch in removed.Chunk(writeSize.Current))
        {
            await WriteAsync(
                $"""
                {ConfirmSql} AND new_surname IS NULL AND (old_union IN (SELECT union_number FROM {numbers})
                  OR old_student IN (SELECT student_number FROM {numbers}))
                """,
                ColumnTypes.ToJson(batch.Select(member => new { member.UnionNumber, member.StudentNumber }))
            );
        }

        ValueTask<int> WriteAsync(string sql, string rows) =>
            tables.WriteAsync([tables.Lock(AdvisoryLock.PrintMembers), new(sql, new { id, rows })], cancellationToken);
    }

    private async Task MarkAsActiveAsync(IEnumerable<long> ids, CancellationToken cancellationToken)
    {
        foreach (var batch in ids.Chunk(writeSize.Current))
        {
            await tables.WriteAsync(
                $"""
                {tables.AdvisoryLockSql(AdvisoryLock.PrintMembers)} UPDATE print_member SET used_at = @now
                WHERE id IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})
                """,
                new { rows = ColumnTypes.ToJson(batch.Select(id => new { id })), now = time.GetUtcNow() },
                cancellationToken
            );
        }
    }

    private sealed record UnitRow(int Unit, long Amount);

    private sealed record NameRow(string Surname, string? Number);
}
