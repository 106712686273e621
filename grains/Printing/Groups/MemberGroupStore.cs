namespace Actors.Printing;

/// <summary>Stores the groups of members. A removed group keeps its row, so that reports can name it.</summary>
public sealed class MemberGroupStore(Tables tables)
{
    /// <summary>Groups are listed in menus. An import of a wrong column must not create one per member.</summary>
    public const int MaxGroups = 1_000;

    private const string SelectSql = """
        SELECT id, name, sheets AS monthly_sheets, daily_sheets,
          (SELECT count(*) FROM print_limit JOIN print_member ON print_member.id = print_limit.member
            WHERE group_id = print_group.id) AS member_count
        FROM print_group WHERE name_key IS NOT NULL
        """;

    private string LockSql => tables.AdvisoryLockSql(AdvisoryLock.PrintMembers);

    /// <summary>Returns the groups in the order of their names.</summary>
    public ValueTask<ImmutableArray<MemberGroup>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<MemberGroup>($"{SelectSql} ORDER BY name_key", parameters: null, cancellationToken);

    public ValueTask<MemberGroup?> FindAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<MemberGroup>($"{SelectSql} AND id = @id", new { id }, cancellationToken);

    /// <summary>Returns the names of all groups, including the removed ones.</summary>
    public ValueTask<ImmutableArray<GroupName>> ListNamesAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<GroupName>(
            "SELECT id, name, name_key, imported_key FROM print_group ORDER BY id",
            parameters: null,
            cancellationToken
        );

    /// <summary>Adds a group and returns its ID, or null if another one has the name.</summary>
    public async Task<long?> AddAsync(string name, QuotaLimits limits, CancellationToken cancellationToken)
    {
        var ids = await tables.WriteAsync<long?>(
            $"""
            {LockSql} INSERT INTO print_group (name, name_key, sheets, daily_sheets)
            VALUES (@name, @key, @Monthly, @Daily) ON CONFLICT DO NOTHING RETURNING id
            """,
            new
            {
                name,
                key = GroupName.GetKey(name),
                limits.Monthly,
                limits.Daily,
            },
            cancellationToken
        );
        return ids.FirstOrDefault();
    }

    /// <returns>False if another group has the name, or if the group no longer exists.</returns>
    public async Task<bool> UpdateAsync(long id, string name, QuotaLimits limits, CancellationToken cancellationToken)
    {
        var updated = await tables.WriteAsync<long>(
            $"""
            {LockSql} UPDATE print_group
            SET name = @name, name_key = @key, sheets = @Monthly, daily_sheets = @Daily, import_id = NULL
            WHERE id = @id AND name_key IS NOT NULL
              AND NOT EXISTS (SELECT 1 FROM print_group other WHERE other.name_key = @key AND other.id <> @id)
            RETURNING id
            """,
            new
            {
                id,
                name,
                key = GroupName.GetKey(name),
                limits.Monthly,
                limits.Daily,
            },
            cancellationToken
        );
        if (updated.IsEmpty)
        {
            return false;
        }

        await tables.WriteAsync([Totals.Name(PrintMeasures.ByGroup.Kind, $"{id}", name)], CancellationToken.None);
        return true;
    }

    /// <summary>Removes a group, and returns false if there is none. Its members are left without a group.</summary>
    /// <remarks>The group also leaves the journal of imports, so that no undo puts a member back into it.</remarks>
    public async Task<bool> RemoveAsync(long id, CancellationToken cancellationToken)
    {
        var removed = await tables.WriteAsync<long>(
            $"""
            {LockSql} UPDATE print_limit SET group_id = NULL WHERE group_id = @id;
            UPDATE print_import_change SET old_group = nullif(old_group, @id), new_group = nullif(new_group, @id)
            WHERE old_group = @id OR new_group = @id;
            UPDATE print_group SET name_key = NULL, imported_key = NULL WHERE id = @id AND name_key IS NOT NULL
            RETURNING id
            """,
            new { id },
            cancellationToken
        );
        return !removed.IsEmpty;
    }

    /// <summary>Creates a file's new groups, and notes by which key it names each group.</summary>
    /// <returns>The stored ID of each group, by its ID in the plan.</returns>
    internal async Task<Dictionary<long, long>> SaveImportedAsync(
        Guid importId,
        IReadOnlyList<GroupName> groups,
        CancellationToken cancellationToken
    )
    {
        if (groups.Count == 0)
        {
            return [];
        }

        var items = tables.JsonRowsSql("@rows", "id bigint, name text, imported_key text");
        var ids = await tables.WriteAsync<IdRow>(
            $"""
            {LockSql} INSERT INTO print_group (name, name_key, imported_key, import_id)
            SELECT name, imported_key, imported_key, @importId FROM {items} WHERE id < 0 ON CONFLICT DO NOTHING;
            UPDATE print_group SET imported_key = item.imported_key FROM {items}
            WHERE item.id = print_group.id AND print_group.name_key IS NOT NULL;
            SELECT item.id AS planned, coalesce(
              (SELECT id FROM print_group WHERE item.id < 0 AND name_key = item.imported_key), item.id) AS stored
            FROM {items}
            """,
            new { importId, rows = ColumnTypes.ToJson(groups) },
            cancellationToken
        );
        return ids.ToDictionary(row => row.Planned, row => row.Stored);
    }

    /// <summary>Removes the groups that an import created, once its undo has left nothing that refers to them.</summary>
    internal static string GetUndoSql(string importId) =>
        $"""
            UPDATE print_group SET name_key = NULL, imported_key = NULL
            WHERE import_id = {importId} AND NOT EXISTS (SELECT 1 FROM print_limit WHERE group_id = print_group.id)
              AND id NOT IN (SELECT old_group FROM print_import_change WHERE old_group IS NOT NULL)
            """;

    private sealed record IdRow(long Planned, long Stored);
}
