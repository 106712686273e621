namespace Actors.Storage;

/// <summary>
/// A counter in the table <c>log_head</c> that holds the last position assigned to a log row or a certificate change.
/// Positions are microseconds since the Unix epoch and strictly increase. The counter stays locked until the commit,
/// so positions follow commit order and a cursor never skips a row.
/// </summary>
public sealed class LogHead(string name)
{
    // The counters for tally_event, tally_certificate and audit_event, in that order.
    public static readonly LogHead Log = new("log");
    public static readonly LogHead Certificates = new("certificates");
    public static readonly LogHead Audit = new("audit");

    /// <summary>SQL that selects the current position.</summary>
    public string SelectSql { get; } = $"SELECT place FROM log_head WHERE name = '{name}'";

    /// <summary>SQL that locks the counter and reserves <c>@count</c> positions, all later than <c>@now</c>.</summary>
    public string AdvanceSql { get; } =
        "UPDATE log_head SET previous = place, place = CASE WHEN place < @now THEN @now ELSE place END + @count "
        + $"WHERE name = '{name}'";

    /// <summary>SQL that selects the new and the previous position after <see cref="AdvanceSql"/>.</summary>
    public string SelectRangeSql { get; } = $"SELECT place, previous FROM log_head WHERE name = '{name}'";

    /// <summary>Converts a time to a position.</summary>
    public static long PositionAt(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
}
