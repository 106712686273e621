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
    public const string Columns =
        "s.id, s.campaign, s.state, s.name, s.email, s.ticket_type, s.places, s.answers, s.language, s.booking, "
        + "s.created_at, s.due_at, s.session_id, s.form_id, s.names, s.disclosed";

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
