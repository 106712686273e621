namespace Actors.Tallying.Sources;

/// <summary>The columns of a <see cref="SignUp"/>. The query must alias <c>tally_sign_up</c> as <c>s</c>.</summary>
internal sealed record SignUpRow(
    Guid Id,
    string Campaign,
    SignUpState State,
    string Name,
    string Email,
    string? TicketType,
    int Places,
    string Answers,
    string? Language,
    Guid Booking,
    DateTimeOffset CreatedAt,
    DateTimeOffset? DueAt,
    Guid? SessionId,
    Guid? FormId,
    string Names,
    string Disclosed
)
{
    private static readonly string s_fromTicketsSql = $"""
        FROM tally_certificate c
        WHERE c.campaign = s.campaign AND c.booking = s.booking AND NOT {TicketSql.IsReplacedForHolder("c")}
        """;

    /// <summary>
    /// The session that a sign-up asked for. Once it is booked, its tickets decide, because many sources can move them.
    /// If none is left in that session, it is that of the earliest, with valid tickets before revoked ones.
    /// </summary>
    public static readonly string SessionSql = $"""
        CASE WHEN s.state = {(int)SignUpState.Booked} AND EXISTS (SELECT 1 {s_fromTicketsSql})
          AND NOT EXISTS (SELECT 1 {s_fromTicketsSql} AND NOT c.revoked AND c.session_id = s.session_id)
        THEN (SELECT c.session_id {s_fromTicketsSql} ORDER BY c.revoked, coalesce(c.validity_start, 0) LIMIT 1)
        ELSE s.session_id END
        """;

    public static readonly string Columns =
        "s.id, s.campaign, s.state, s.name, s.email, s.ticket_type, s.places, s.answers, s.language, s.booking, "
        + $"s.created_at, s.due_at, {SessionSql} AS session_id, s.form_id, s.names, s.disclosed";

    public SignUp ToSignUp() =>
        new(
            Id,
            Campaign,
            State,
            Name,
            Email,
            TicketType,
            Places,
            ColumnTypes.FromJson<ImmutableArray<TextPair>>(Answers),
            Language,
            Booking,
            CreatedAt,
            State is SignUpState.Held or SignUpState.Offered ? DueAt : null,
            SessionId
        )
        {
            FormId = FormId ?? Id,
            Names = [.. PlaceClaim.SplitNames(Names)],
            Disclosed = ColumnTypes.FromJson<ImmutableArray<string>>(Disclosed),
        };
}
