namespace Actors.Storage;

/// <summary>
/// A counter that assigns log positions, the sequence numbers of a table's rows. The counter is a row of the table
/// <c>log_head</c> and holds the last position that was assigned.
/// </summary>
/// <remarks>
/// A position is a time in microseconds since the Unix epoch, and positions strictly increase. A transaction locks the
/// counter until it commits. Positions therefore follow commit order, and paging by position never skips a row.
/// </remarks>
public sealed class LogHead(string name)
{
    // The counters for tally_event, tally_certificate and audit_event, in that order.
    public static readonly LogHead Log = new("log");
    public static readonly LogHead Certificates = new("certificates");
    public static readonly LogHead Audit = new("audit");

    /// <summary>SQL that selects the last assigned log position.</summary>
    public string SelectSql { get; } = $"SELECT place FROM log_head WHERE name = '{name}'";

    /// <summary>SQL that locks the counter and reserves <c>@count</c> positions, all later than <c>@now</c>.</summary>
    public string AdvanceSql { get; } =
        "UPDATE log_head SET previous = place, place = CASE WHEN place < @now THEN @now ELSE place END + @count "
        + $"WHERE name = '{name}'";

    /// <summary>SQL that selects the new and the previous position after <see cref="AdvanceSql"/>.</summary>
    public string SelectRangeSql { get; } = $"SELECT place, previous FROM log_head WHERE name = '{name}'";

    /// <summary>Converts a time to a log position, in microseconds since the Unix epoch.</summary>
    public static long PositionAt(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
}
