using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>Builds the statements that write or delete many dossiers together. An instance serves one transaction.</summary>
/// <remarks>
/// The first statements check the versions, and mark the rows that pass with a random etag. All others affect only the
/// marked dossiers, so a version conflict leaves out one dossier and not the batch. A transaction locks its dossiers
/// before their other rows and the totals, and those with several dossiers take turns, so they cannot deadlock.
/// </remarks>
internal sealed class DossierTransaction(Tables tables, Totals totals)
{
    /// <summary>PostgreSQL would turn EXISTS into a join, and could then search all dossiers for the etag.</summary>
    private const string IsMarkedSql = "(SELECT c.etag FROM permit_case c WHERE c.key = item.key) = @etag";

    private static readonly string s_caseColumns = Tables.GetColumnNames(DossierRow.CaseColumns);
    private static readonly string s_caseValues =
        $"item.{s_caseColumns.Replace(", ", ", item.", StringComparison.Ordinal)}";

    private readonly long _etag = Random.Shared.NextInt64();

    /// <summary>Returns the statements that store dossiers. The last one selects the keys of those that were stored.</summary>
    /// <param name="batch">At most one write for each dossier.</param>
    public List<SqlStatement> Write(IEnumerable<DossierWrite> batch)
    {
        var writes = batch.OrderBy(write => write.Key, StringComparer.Ordinal).ToList();
        var updates = writes.FindAll(write => !write.IsNew);
        var departments = writes
            .Select(write => write.Record)
            .Where(record => record.Group.Label.Length > 0)
            .DistinctBy(record => record.Group)
            .OrderBy(record => record.Group.Id, StringComparer.Ordinal);
        var transfers = writes.Where(write => write.IsTransfer).Select(write => write.Key);
        return
        [
            LockIfSeveral(writes.Count),
            InsertCases(writes.Where(write => write.IsNew)),
            UpdateCases(updates),
            DeleteCopies(updates.ConvertAll(write => write.Key)),
            Insert("permit_alert", DossierRow.AlertColumns, writes.SelectMany(write => write.AlertRows)),
            Insert("permit", DossierRow.PermitColumns, writes.Select(write => write.PermitRow)),
            Insert("permit_earlier_term", DossierRow.TermColumns, writes.SelectMany(write => write.TermRows)),
            ForKeys("DELETE FROM permit_reminder WHERE key IN @keys", [.. transfers]),
            ForRows(
                PermitReminderStore.Table.DropOutdated(tables, IsMarkedSql),
                updates.Select(write => write.ReminderRow)
            ),
            ForRows(PermitReminderStore.Table.Plan(tables, IsMarkedSql), writes.Select(write => write.ReminderRow)),
            totals.SetSelected(
                [.. writes.SelectMany(write => write.Facts)],
                Select(writes.SelectMany(write => write.Facts, (write, facts) => (write.Key, facts.Source)))
            ),
            .. departments.Select(DossierFacts.NameDepartment),
            .. WriteHistory(writes),
            QueueEvents([.. writes.SelectMany(write => write.Events, (write, raised) => (write.Key, raised))]),
            SelectKeys(writes.Select(write => write.Key)),
        ];
    }

    /// <summary>Returns the statements that delete dossiers. The last one returns the keys of the deleted ones.</summary>
    /// <param name="batch">At most one deletion for each dossier.</param>
    /// <param name="remains">What stays of the dossiers, or null to take them out of the totals as mistakes.</param>
    public List<SqlStatement> Delete(IEnumerable<DossierDeletion> batch, IEnumerable<SqlStatement>? remains = null)
    {
        var deletions = batch.OrderBy(deletion => deletion.Key, StringComparer.Ordinal).ToList();
        var keys = deletions.ConvertAll(deletion => deletion.Key);
        var mark = ForRows(
            $"""
            UPDATE permit_case SET etag = @etag FROM {tables.JsonRowsSql("@rows", "key text, version bigint")}
            WHERE permit_case.key = item.key AND permit_case.version = item.version
            """,
            deletions.Select(deletion => new { deletion.Key, deletion.Version })
        );
        var dependents = $"""
            {PermitReminderStore.Table.Drop("r.key IN @keys")}
            DELETE FROM permit_reminder WHERE key IN @keys;
            DELETE FROM permit_failed_mail WHERE key IN @keys;
            DELETE FROM permit_merged WHERE key IN @keys
            """;
        return
        [
            LockIfSeveral(keys.Count),
            mark,
            DeleteCopies(keys),
            ForKeys(dependents, keys),
            .. remains ?? [totals.SetSelected([], Select(keys.Select(key => (key, FigureRules.SourcePrefix + key))))],
            HistoryStatements.DeleteSelected(SelectHistories(keys)),
            QueueEvents([
                .. deletions.SelectMany(deletion => deletion.Events, (deletion, raised) => (deletion.Key, raised)),
            ]),
            ForKeys("DELETE FROM permit_case WHERE key IN @keys RETURNING key", keys),
        ];
    }

    /// <summary>Returns a query for those of the keys whose dossiers have passed the version check.</summary>
    public SqlStatement SelectKeys(IEnumerable<string> keys) =>
        new(
            $"SELECT item.key FROM {tables.JsonRowsSql("@rows", "key text")} WHERE {IsMarkedSql}",
            new { rows = ColumnTypes.ToJson(keys.Select(key => new { key })), etag = _etag }
        );

    private SqlStatement LockIfSeveral(int count) =>
        count > 1 ? tables.Lock(AdvisoryLock.PermitsAndReminders) : SqlStatement.None;

    private SqlStatement InsertCases(IEnumerable<DossierWrite> writes) =>
        ForRows(
            $"""
            INSERT INTO permit_case (key, etag, {s_caseColumns})
            SELECT item.key, @etag, {s_caseValues} FROM {GetCaseRowsSql()} WHERE TRUE ON CONFLICT DO NOTHING
            """,
            writes.Select(write => write.CaseRow)
        );

    private SqlStatement UpdateCases(List<DossierWrite> writes) =>
        ForRows(
            $"""
            UPDATE permit_case SET (etag, {s_caseColumns}) = (@etag, {s_caseValues}) FROM {GetCaseRowsSql()}
            WHERE permit_case.key = item.key AND permit_case.version = item.version - 1
            """,
            writes.Select(write => write.CaseRow)
        );

    private string GetCaseRowsSql() => tables.JsonRowsSql("@rows", $"key text, {DossierRow.CaseColumns}");

    /// <summary>Deletes the rows that each write derives anew from the dossier.</summary>
    private SqlStatement DeleteCopies(List<string> keys) =>
        ForKeys(
            """
            DELETE FROM permit_alert WHERE key IN @keys;
            DELETE FROM permit WHERE key IN @keys;
            DELETE FROM permit_earlier_term WHERE key IN @keys
            """,
            keys
        );

    private SqlStatement Insert(string table, string columns, IEnumerable<object?> rows)
    {
        var names = Tables.GetColumnNames(columns);
        var items = tables.JsonRowsSql("@rows", columns);
        return ForRows($"INSERT INTO {table} ({names}) SELECT {names} FROM {items} WHERE {IsMarkedSql}", rows);
    }

    private IEnumerable<SqlStatement> WriteHistory(List<DossierWrite> writes)
    {
        var changed = writes.FindAll(write => write.History.Count > 0);
        var transferred = changed.FindAll(write => HasEntry(write, PermitChangeKinds.HolderChanged));
        if (transferred.Count > 0)
        {
            yield return HistoryStatements.RemoveSelectedReasons(
                SelectHistories(transferred.Select(write => write.Key))
            );
        }

        yield return HistoryStatements.AddSelected(
            tables,
            [
                .. changed.SelectMany(
                    write => write.History,
                    (write, entry) => (PermitHistory.GetRecord(write.Key), entry)
                ),
            ],
            SelectHistories(changed.Select(write => write.Key))
        );
        foreach (
            var moved in changed.Where(write =>
                write.Record.IsPermitMoved && HasEntry(write, PermitChangeKinds.Detached)
            )
        )
        {
            var successor = PermitHistory.GetRecord(EnteredCopies.FindKey(moved.Record)!);
            yield return HistoryStatements.Move(PermitHistory.GetRecord(moved.Key), successor, SelectKeys([moved.Key]));
        }

        static bool HasEntry(DossierWrite write, string kind) => write.History.Any(entry => entry.Kind == kind);
    }

    private SqlStatement QueueEvents(List<(string Key, WebhookEvent Event)> events) =>
        WebhookOutbox.QueueSelected(
            tables,
            [.. events.Select(raised => raised.Event)],
            Select(events.Select(raised => (raised.Key, raised.Event.Id)))
        );

    private SqlStatement SelectHistories(IEnumerable<string> keys) =>
        Select(keys.Select(key => (key, PermitHistory.GetRecord(key))));

    /// <summary>Returns a query for the texts of those dossiers that have passed the version check.</summary>
    private SqlStatement Select(IEnumerable<(string Key, string Wanted)> texts) =>
        new(
            $"SELECT item.wanted FROM {tables.JsonRowsSql("@rows", "key text, wanted text")} WHERE {IsMarkedSql}",
            new { rows = ColumnTypes.ToJson(texts.Select(text => new { text.Key, text.Wanted })), etag = _etag }
        );

    /// <summary>Supplies <c>@keys</c>, and skips the statement if there are none.</summary>
    private SqlStatement ForKeys(string sql, List<string> keys) =>
        keys.Count == 0 ? SqlStatement.None : new(sql, new { keys = SelectKeys(keys) });

    /// <summary>Supplies <c>@rows</c> and <c>@etag</c>, and skips the statement if there are no rows.</summary>
    private SqlStatement ForRows(string sql, IEnumerable<object?> rows)
    {
        var present = rows.OfType<object>().ToList();
        return present.Count == 0
            ? SqlStatement.None
            : new(sql, new { rows = ColumnTypes.ToJson(present), etag = _etag });
    }
}
