namespace Actors.Storage;

/// <summary>
/// A counter that gives each new row of a table an increasing number, called its log position. Each counter is a row in
/// <c>log_head</c>, whose <c>place</c> column holds the last position that it assigned.
/// </summary>
/// <remarks>
/// A position is a time in microseconds since the Unix epoch, and positions strictly increase. A transaction locks the
/// counter until it commits. Positions therefore follow commit order, and paging by position never skips a row.
/// </remarks>
public sealed class LogPositionCounter(string name)
{
    /// <summary>The counter of <c>audit_event</c>.</summary>
    public static readonly LogPositionCounter Audit = new("audit");

    /// <summary>SQL that selects the last assigned log position.</summary>
    public string SelectSql { get; } = $"SELECT place FROM log_head WHERE name = '{name}'";

    /// <summary>
    /// SQL that locks the counter and reserves <c>@count</c> log positions, all greater than <c>@now</c>.
    /// </summary>
    internal string AdvanceSql { get; } =
        "UPDATE log_head SET previous = place, place = CASE WHEN place < @now THEN @now ELSE place END + @count "
        + $"WHERE name = '{name}'";

    /// <summary>
    /// SQL that selects the counter's current value, and its value before the last <see cref="AdvanceSql"/>.
    /// </summary>
    internal string SelectRangeSql { get; } = $"SELECT place, previous FROM log_head WHERE name = '{name}'";

    /// <summary>Converts a time to a log position, in microseconds since the Unix epoch.</summary>
    public static long GetPositionAt(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Converts a log position to the time at which it was assigned.</summary>
    public static DateTimeOffset GetTimeAt(long position) =>
        DateTimeOffset.UnixEpoch.AddTicks(position * TimeSpan.TicksPerMicrosecond);

    /// <summary>Returns the statement that locks the counter and reserves log positions after a time.</summary>
    public SqlStatement Advance(DateTimeOffset now, long count = 1) =>
        new(AdvanceSql, new { now = GetPositionAt(now), count });
}
