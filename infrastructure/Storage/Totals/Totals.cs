namespace Actors.Storage;

/// <summary>
/// Builds the statements that keep the totals by day, which outlive retention and erasure. Run each in the transaction
/// of the change that it counts.
/// </summary>
/// <remarks>
/// A record that can be corrected states its facts with <see cref="Set(string, IEnumerable{Fact}, SqlStatement?)"/>. A
/// table that already has a row for each fact, and knows what has changed, calls <c>Add</c>. Sample data is in neither.
/// </remarks>
public sealed class Totals
{
    private const string Columns = "measure, day, dimension, amount";
    private const string FactColumns =
        "source text, measure text, dimension text, at bigint, day integer, amount bigint";

    /// <summary>The day of a new fact. One that the record had before keeps its day, whatever the time zone is now.</summary>
    private const string DaySql =
        "coalesce((SELECT min(own.day) FROM fact own WHERE own.source = item.source AND own.at = item.at), item.day)";

    private static readonly SqlStatement s_always = new("SELECT 1");

    private readonly Func<string, string, string> _jsonRowsSql;
    private readonly PublicOptions _organisation;

    /// <param name="jsonRowsSql">The database's <see cref="Tables.JsonRowsSql"/>.</param>
    internal Totals(Func<string, string, string> jsonRowsSql, PublicOptions organisation)
    {
        _jsonRowsSql = jsonRowsSql;
        _organisation = organisation;
    }

    /// <summary>Returns the day for which something counts that is first recorded now.</summary>
    public DateOnly GetDay(DateTimeOffset at) => DateOnly.FromDateTime(_organisation.Zone.ToLocalTime(at));

    /// <summary>
    /// Replaces a record's facts, and changes the totals by the difference. Idempotent. Without facts, it takes the
    /// record out of the totals, as when staff delete a mistake.
    /// </summary>
    /// <param name="onlyIf">A query that has a row if the change was stored, or null if it always is.</param>
    /// <remarks>The caller must keep two transactions from setting the same record at once.</remarks>
    public SqlStatement Set(string source, IEnumerable<Fact> facts, SqlStatement? onlyIf = null) =>
        Set([new(source, facts)], onlyIf);

    /// <inheritdoc cref="Set(string, IEnumerable{Fact}, SqlStatement?)"/>
    public SqlStatement Set(IReadOnlyCollection<RecordFacts> records, SqlStatement? onlyIf = null)
    {
        var sources = new SqlStatement(
            $"SELECT id FROM {_jsonRowsSql("@ids", "id text")}",
            new { ids = ColumnTypes.ToJson(records.Select(record => new { id = record.Source })) }
        );
        return records.Count == 0 ? SqlStatement.None : Set(records, sources, "TRUE", onlyIf ?? s_always);
    }

    /// <summary>Like <c>Set</c>, but for a batch of changes of which only some may have been stored.</summary>
    /// <param name="sources">A query for the sources to set. One that is not among the records loses its facts.</param>
    public SqlStatement SetSelected(IReadOnlyCollection<RecordFacts> records, SqlStatement sources) =>
        Set(records, sources, "item.source IN @sources", s_always);

    /// <summary>Leaves the facts of deleted records in the totals for good. Retention and erasures call it.</summary>
    public SqlStatement Keep(IEnumerable<string> sources, SqlStatement? onlyIf = null) =>
        Keep(
            new SqlStatement(
                $"SELECT id FROM {_jsonRowsSql("@sources", "id text")} WHERE EXISTS @onlyIf",
                new { sources = ColumnTypes.ToJson(sources.Select(id => new { id })), onlyIf = onlyIf ?? s_always }
            )
        );

    /// <inheritdoc cref="Keep(IEnumerable{string}, SqlStatement?)"/>
    /// <param name="sources">A query for the sources.</param>
    public static SqlStatement Keep(SqlStatement sources) =>
        new("DELETE FROM fact WHERE source IN @sources", new { sources });

    /// <summary>Adds to the totals. It is not idempotent, so it must be committed with what it counts.</summary>
    public SqlStatement Add(IEnumerable<DayTotal> changes, SqlStatement? onlyIf = null)
    {
        var rows = changes
            .Select(change => new
            {
                change.Measure,
                Day = change.Day.DayNumber,
                change.Dimension,
                change.Amount,
            })
            .ToList();
        var items = _jsonRowsSql("@rows", "measure text, day integer, dimension text, amount bigint");
        return rows.Count == 0
            ? SqlStatement.None
            : Add(new SqlStatement($"SELECT {Columns} FROM {items}", new { rows = ColumnTypes.ToJson(rows) }), onlyIf);
    }

    /// <inheritdoc cref="Add(IEnumerable{DayTotal}, SqlStatement?)"/>
    /// <param name="changes">A query with the columns measure, day (a day number), dimension and amount.</param>
    public static SqlStatement Add(SqlStatement changes, SqlStatement? onlyIf = null) =>
        new(BuildAddSql("@changes"), new { changes, onlyIf = onlyIf ?? s_always });

    /// <summary>Stores the name of a dimension, which stays when what it names is removed.</summary>
    /// <param name="kind">What the dimension is, such as <c>terminal</c>.</param>
    public static SqlStatement Name(string kind, string dimension, string name) =>
        new(
            """
            INSERT INTO total_name (kind, dimension, name) VALUES (@kind, @dimension, @name)
            ON CONFLICT (kind, dimension) DO UPDATE SET name = excluded.name WHERE total_name.name <> excluded.name
            """,
            new
            {
                kind,
                dimension,
                name = ColumnText.Truncate(name),
            }
        );

    /// <summary>Records that something lacks data up to and including a day. That day never moves back.</summary>
    /// <param name="subject">
    /// A module's name, if its totals lack what an older version had deleted. Any other name stands for a list whose
    /// rows are being deleted.
    /// </param>
    public static SqlStatement MarkIncomplete(string subject, DateOnly lastDay, SqlStatement? onlyIf = null) =>
        new(
            """
            INSERT INTO data_gap (subject, last_day) SELECT @subject, @day WHERE EXISTS @onlyIf
            ON CONFLICT (subject) DO UPDATE SET last_day = excluded.last_day WHERE data_gap.last_day < excluded.last_day
            """,
            new
            {
                subject,
                day = lastDay.DayNumber,
                onlyIf = onlyIf ?? s_always,
            }
        );

    /// <summary>Takes back <see cref="MarkIncomplete"/>, when its subject no longer exists.</summary>
    public static SqlStatement RemoveGap(string subject) =>
        new("DELETE FROM data_gap WHERE subject = @subject", new { subject });

    /// <summary>Takes a dimension out of a measure, with its name, as when staff delete a mistaken event.</summary>
    /// <remarks>It is for measures that are kept with <c>Add</c>.</remarks>
    public static SqlStatement RemoveDimension(string measure, string kind, string dimension) =>
        new(
            """
            DELETE FROM total WHERE measure = @measure AND dimension = @dimension;
            DELETE FROM total_name WHERE kind = @kind AND dimension = @dimension
            """,
            new
            {
                measure,
                kind,
                dimension,
            }
        );

    /// <remarks>The order keeps two transactions from locking the same totals in opposite orders.</remarks>
    private static string BuildAddSql(string changes) =>
        $"""
            INSERT INTO total ({Columns})
            SELECT measure, day, dimension, sum(amount) FROM {changes} AS changes WHERE EXISTS @onlyIf
            GROUP BY measure, day, dimension HAVING sum(amount) <> 0 ORDER BY measure, day, dimension
            ON CONFLICT (measure, day, dimension) DO UPDATE SET amount = total.amount + excluded.amount
            """;

    /// <param name="isSelected">A condition for the fact <c>item</c>.</param>
    private SqlStatement Set(
        IReadOnlyCollection<RecordFacts> records,
        SqlStatement sources,
        string isSelected,
        SqlStatement onlyIf
    )
    {
        var rows = records.SelectMany(record =>
            record
                .Facts.GroupBy(fact => (fact.Measure, fact.Dimension, fact.At))
                .Select(same => new
                {
                    record.Source,
                    same.Key.Measure,
                    same.Key.Dimension,
                    At = ColumnTypes.ToTicks(same.Key.At),
                    Day = GetDay(same.Key.At).DayNumber,
                    Amount = same.Sum(fact => fact.Amount),
                })
        );
        var items = _jsonRowsSql("@rows", FactColumns);
        var difference = $"""
            (SELECT measure, day, dimension, -amount AS amount FROM fact WHERE source IN @sources
            UNION ALL SELECT item.measure, {DaySql}, item.dimension, item.amount FROM {items} WHERE {isSelected})
            """;
        return new(
            $"""
            {BuildAddSql(difference)};
            INSERT INTO fact (source, measure, dimension, at, day, amount)
            SELECT item.source, item.measure, item.dimension, item.at, {DaySql}, item.amount FROM {items}
            WHERE EXISTS @onlyIf AND {isSelected}
            ON CONFLICT (source, measure, dimension, at) DO UPDATE SET amount = excluded.amount
            WHERE fact.amount <> excluded.amount;
            DELETE FROM fact WHERE source IN @sources AND EXISTS @onlyIf
              AND (source, measure, dimension, at) NOT IN (SELECT source, measure, dimension, at FROM {items})
            """,
            new
            {
                rows = ColumnTypes.ToJson(rows),
                sources,
                onlyIf,
            }
        );
    }
}
