namespace Actors.Api.Tallying.Attendees;

/// <summary>A request for a roll, as the caller wrote it. Null or empty means no filter.</summary>
/// <param name="State">One of <see cref="RollStates"/>.</param>
/// <param name="Type">The ID of a ticket type, or <see cref="RollFilter.NoType"/>.</param>
/// <param name="Day">The day of a list that is prepared in advance, in the form <c>2026-06-12</c>.</param>
/// <param name="SessionId">The session of such a list.</param>
public sealed record RollQuery(
    string Zone,
    string? State = null,
    string? Type = null,
    string? Day = null,
    Guid? SessionId = null
)
{
    /// <exception cref="ProblemException">The state is invalid.</exception>
    internal string? ParseState() =>
        State switch
        {
            null or "" => null,
            RollStates.Present or RollStates.NotCheckedOut or RollStates.Missing or RollStates.Away => State,
            _ => throw ProblemException.ForField(
                "state",
                Translatable("'state' must be present, not-checked-out, missing or away.")
            ),
        };

    /// <exception cref="ProblemException">The type is invalid.</exception>
    internal string? ParseType() => Type == RollFilter.NoType ? Type : AttendeeQuery.ParseType(Type);
}
