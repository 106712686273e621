namespace Actors.Tallying.Events;

/// <summary>Adds the times of a session to a query about tickets.</summary>
internal static class SessionTimesSql
{
    /// <summary>The columns for a certificate <c>c</c>. They are subqueries, so that a query needs no join.</summary>
    public const string Columns =
        "(SELECT own.starts_at FROM tally_session own WHERE own.id = c.session_id) AS session_start, "
        + "(SELECT own.ends_at FROM tally_session own WHERE own.id = c.session_id) AS session_end";

    public static TimeWindow? ToWindow(DateTimeOffset? start, DateTimeOffset? end) =>
        start is { } from && end is { } until ? new(from, until) : null;
}
