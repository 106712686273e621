namespace Actors.Storage;

/// <summary>
/// A batch of rows to append to a table. Each row receives a log position, which is a sequence number that follows
/// commit order.
/// </summary>
/// <param name="Counter">The table's counter, which assigns the log positions.</param>
/// <param name="Now">
/// The current time in microseconds since the Unix epoch. Every row gets a log position greater than this.
/// </param>
/// <param name="PositionColumn">The name of the column that receives the log position.</param>
/// <param name="Columns">The other columns with their PostgreSQL types, such as <c>surname text, id bigint</c>.</param>
/// <param name="OnConflict">The <c>ON CONFLICT</c> clause for rows that already exist.</param>
/// <param name="Values">The column values of each row. An object in a text column is stored as JSON.</param>
/// <param name="FollowUps">
/// Statements to run after the rows are written, in the same transaction. They must not return rows.
/// </param>
public sealed record AppendBatch(
    LogPositionCounter Counter,
    long Now,
    string Table,
    string PositionColumn,
    string Columns,
    string OnConflict,
    IReadOnlyList<object?[]> Values,
    params IReadOnlyList<SqlStatement> FollowUps
)
{
    /// <summary>
    /// The partition of all the rows, if the log is partitioned. On PostgreSQL, the partition's own counter replaces
    /// <see cref="Counter"/> (see <see cref="PartitionedLog"/>).
    /// </summary>
    public string? Partition { get; init; }

    /// <summary>The comma-separated column names, with the position column last.</summary>
    public string ColumnNames => $"{Tables.GetColumnNames(Columns)}, {PositionColumn}";
}
