namespace Actors;

/// <summary>The statements with which a record's owner writes its history, in the transaction of the change.</summary>
/// <remarks>
/// <c>record</c> is a key that starts with the kind of record, such as <c>permit:</c>. <c>onlyIf</c> is a query that has
/// a row if the change was stored, or null if it always is. Every statement is idempotent.
/// </remarks>
public static class HistoryStatements
{
    private static readonly SqlStatement s_always = new("SELECT 1");

    public static SqlStatement Add(string record, HistoryEntry entry, SqlStatement? onlyIf = null) =>
        new(
            """
            INSERT INTO history_entry (record, id, at, kind, actor, part, details, reason)
            SELECT @record, @Id, @At, @Kind, @actor, CAST(@Part AS integer), @details, @Reason WHERE EXISTS @onlyIf
            ON CONFLICT (record, id) DO NOTHING
            """,
            new
            {
                record,
                entry.Id,
                entry.At,
                entry.Kind,
                actor = ColumnTypes.ToJson(entry.Actor),
                entry.Part,
                details = entry.Details is null ? null : ColumnTypes.ToJson(entry.Details),
                entry.Reason,
                onlyIf = onlyIf ?? s_always,
            }
        );

    /// <summary>Adds entries in their order, for a batch of changes of which only some may have been stored.</summary>
    /// <param name="records">A query for the records whose entries are added.</param>
    public static SqlStatement AddSelected(
        Tables tables,
        IReadOnlyCollection<(string Record, HistoryEntry Entry)> entries,
        SqlStatement records
    )
    {
        const string Columns =
            "record text, id uuid, at bigint, kind text, actor text, part integer, details text, reason text";
        var rows = entries.Select(
            (added, ordinal) =>
                new
                {
                    ordinal,
                    added.Record,
                    added.Entry.Id,
                    At = ColumnTypes.ToTicks(added.Entry.At),
                    added.Entry.Kind,
                    Actor = ColumnTypes.ToJson(added.Entry.Actor),
                    added.Entry.Part,
                    Details = added.Entry.Details is null ? null : ColumnTypes.ToJson(added.Entry.Details),
                    added.Entry.Reason,
                }
        );
        var names = Tables.GetColumnNames(Columns);
        return entries.Count == 0
            ? SqlStatement.None
            : new(
                $"""
                INSERT INTO history_entry ({names})
                SELECT {names} FROM {tables.JsonRowsSql("@rows", $"ordinal integer, {Columns}")}
                WHERE item.record IN @records ORDER BY item.ordinal ON CONFLICT (record, id) DO NOTHING
                """,
                new { rows = ColumnTypes.ToJson(rows), records }
            );
    }

    /// <summary>Deletes the history. It goes with its record, whatever removes that.</summary>
    public static SqlStatement Delete(string record) =>
        new("DELETE FROM history_entry WHERE record = @record", new { record });

    /// <inheritdoc cref="Delete"/>
    /// <param name="records">A query for the records.</param>
    public static SqlStatement DeleteSelected(SqlStatement records) =>
        new("DELETE FROM history_entry WHERE record IN @records", new { records });

    public static SqlStatement DeletePart(string record, int part) =>
        new("DELETE FROM history_entry WHERE record = @record AND part = @part", new { record, part });

    /// <summary>Deletes all but a part's latest entries of one kind. It bounds what the public can add.</summary>
    public static SqlStatement KeepLatest(string record, int part, string kind, int count) =>
        new(
            """
            DELETE FROM history_entry WHERE record = @record AND part = @part AND kind = @kind AND number NOT IN (
              SELECT number FROM history_entry WHERE record = @record AND part = @part AND kind = @kind
              ORDER BY number DESC LIMIT @count)
            """,
            new
            {
                record,
                part,
                kind,
                count,
            }
        );

    /// <summary>Removes the reasons when a person leaves the record, because free text can be about that person.</summary>
    public static SqlStatement RemoveReasons(string record) =>
        new("UPDATE history_entry SET reason = NULL WHERE record = @record AND reason IS NOT NULL", new { record });

    /// <inheritdoc cref="RemoveReasons"/>
    /// <param name="records">A query for the records.</param>
    public static SqlStatement RemoveSelectedReasons(SqlStatement records) =>
        new("UPDATE history_entry SET reason = NULL WHERE record IN @records AND reason IS NOT NULL", new { records });

    /// <summary>Gives the history to the record that takes this one's place.</summary>
    public static SqlStatement Move(string record, string successor, SqlStatement onlyIf) =>
        new(
            "UPDATE history_entry SET record = @successor WHERE record = @record AND EXISTS @onlyIf",
            new
            {
                record,
                successor,
                onlyIf,
            }
        );
}
