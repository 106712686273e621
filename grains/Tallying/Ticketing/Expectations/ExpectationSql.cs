namespace Actors.Tallying.Ticketing;

/// <summary><see cref="Expectation"/> in SQL, for the tickets without a session.</summary>
/// <remarks>A parameter named <c>row</c> is an alias of <c>tally_certificate</c>.</remarks>
public static class ExpectationSql
{
    /// <summary>Returns the condition that a ticket is for every session. It can use a partial index.</summary>
    public static string IsForEverySession(string row) => $"{row}.scope = {(int)SessionScope.Every}";

    /// <summary>Returns the start of <see cref="Expectation.Period"/>.</summary>
    public static string From(string row) =>
        $"coalesce({row}.validity_start, coalesce({row}.first_version, {row}.version) * {TimeSpan.TicksPerSecond})";

    /// <summary>Returns the end of <see cref="Expectation.Period"/>.</summary>
    public static string Until(string row) =>
        $"""
            CASE WHEN {row}.deleted THEN 0
              WHEN NOT {row}.revoked AND NOT {row}.blocked THEN coalesce({row}.validity_end, {long.MaxValue})
              WHEN {row}.validity_end < {row}.withdrawn_at THEN {row}.validity_end
              ELSE coalesce({row}.withdrawn_at, 0) END
            """;

    /// <summary>Returns <see cref="Expectation.Covers"/> for a session that is not called off.</summary>
    /// <param name="start">An expression for the session's start.</param>
    /// <param name="end">An expression for the session's end.</param>
    public static string Covers(string row, string start, string end) =>
        $"""
            ({row}.session_id IS NULL AND {row}.scope <> {(int)SessionScope.Any} AND {From(row)} < {end}
              AND {start} < {Until(row)} AND {From(row)} < {Until(row)}
              AND NOT coalesce({row}.withdrawn_at = {Until(row)} AND {row}.withdrawn_at < {end}, FALSE))
            """;

    /// <summary>Returns the condition that a certificate has no session, and covers none of its event's.</summary>
    /// <remarks>It looks only at the session that ends first after the ticket's start, which an index finds.</remarks>
    /// <param name="certificate">An expression for the certificate's UUID.</param>
    public static string CoversNone(string certificate) =>
        $"""
            EXISTS (SELECT 1 FROM tally_certificate due WHERE due.certificate = {certificate} AND due.session_id IS NULL
              AND (due.scope = {(int)SessionScope.Any} OR NOT coalesce((SELECT s.starts_at FROM tally_session s
                WHERE s.campaign = due.campaign AND s.ends_at > {From("due")} AND NOT s.is_called_off
                ORDER BY s.ends_at LIMIT 1) < {Until("due")}, FALSE)))
            """;

    /// <summary>Returns the condition that a certificate covers one of the sessions <c>s</c> that a condition selects.</summary>
    /// <param name="certificate">An expression for the certificate's UUID.</param>
    public static string CoversAny(string certificate, string sessionCondition) =>
        $"""
            EXISTS (SELECT 1 FROM tally_certificate due WHERE due.certificate = {certificate}
              AND due.scope <> {(int)SessionScope.Any} AND EXISTS (SELECT 1 FROM tally_session s
                WHERE {sessionCondition} AND NOT s.is_called_off AND {Covers("due", "s.starts_at", "s.ends_at")}))
            """;
}
