namespace Actors.Storage;

/// <summary>SQL for the counters in <c>log_head</c> that order a log with a high write rate.</summary>
/// <remarks>
/// SQLite runs one transaction at a time, so all its partitions use <see cref="Counter"/>. On
/// PostgreSQL, each partition has a counter of its own. It starts above that one, which a restored backup sets. Callers
/// must therefore assume commit order only within a partition.
/// </remarks>
public static class PartitionedLog
{
    /// <summary>Selects a text that changes with every commit to the log.</summary>
    public const string SelectVersionSql = $"SELECT CAST(sum(place) AS text) FROM log_head WHERE {IsAnyCounterSql}";

    /// <summary>Merges the counters into the one of SQLite. Nothing else may use the database meanwhile.</summary>
    internal const string JoinSql = $"""
        UPDATE log_head SET place = (SELECT max(place) FROM log_head WHERE {IsAnyCounterSql}) WHERE name = 'log';
        DELETE FROM log_head WHERE {IsPartitionCounterSql}
        """;

    /// <summary>
    /// A PostgreSQL statement that does what <see cref="LogPositionCounter.AdvanceSql"/> does, with the counter of
    /// <c>@counter_partition</c>.
    /// </summary>
    internal const string AdvanceSql = """
        INSERT INTO log_head AS counter (name, place, previous)
        SELECT 'log:' || @counter_partition, greatest(place, @now) + @count, place FROM log_head WHERE name = 'log'
        ON CONFLICT (name) DO UPDATE SET previous = counter.place, place = greatest(counter.place, @now) + @count
        """;

    private const string IsPartitionCounterSql = "name LIKE 'log:%'";
    private const string IsAnyCounterSql = $"name = 'log' OR {IsPartitionCounterSql}";

    public static LogPositionCounter Counter { get; } = new("log");

    /// <summary>Returns SQL that selects a partition's last assigned position. Later rows have higher ones.</summary>
    /// <param name="parameter">The SQL parameter that names the partition.</param>
    public static string BuildSelectEndSql(string parameter) =>
        $"SELECT max(place) FROM log_head WHERE name IN ('log', 'log:' || {parameter})";
}
