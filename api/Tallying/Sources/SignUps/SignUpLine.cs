namespace Actors.Api.Tallying.Sources;

/// <summary>A sign-up, as staff see it.</summary>
/// <param name="Places">The number of places asked for. Some tickets may have been cancelled since.</param>
/// <param name="BookingId">The booking that has its tickets, or null if it has none yet.</param>
/// <param name="ExpiresAt">When the hold or the offer ends. Null in other states.</param>
public sealed record SignUpLine(
    Guid Id,
    SignUpState State,
    string Name,
    string Email,
    string? Type,
    int Places,
    IReadOnlyList<AnsweredQuestion> Answers,
    Guid? BookingId,
    DateTimeOffset CreatedAt,
    DateTimeOffset? ExpiresAt
)
{
    /// <summary>Null in a campaign without sessions. A form for several sessions gives a sign-up for each.</summary>
    /// <remarks>A booked sign-up follows its tickets, once none of them is left in its session.</remarks>
    public Guid? SessionId => Session?.Id;

    /// <summary>The names for the further places. Once it is booked, only the tickets have them.</summary>
    public IReadOnlyList<string> OtherNames { get; init; } = [];

    internal EventSession? Session { get; init; }

    internal string AllNames => string.Join(", ", OtherNames.Prepend(Name));

    internal static SignUpLine From(SignUp signUp, EventSession? session, EntryRules rules) =>
        new(
            signUp.Id,
            signUp.State,
            signUp.Name,
            signUp.Email,
            signUp.Type,
            signUp.Places,
            [
                .. signUp
                    .Answers.Where(pair => pair.Value.Length > 0)
                    .Select(pair => new AnsweredQuestion(pair.Key, pair.Value)),
            ],
            signUp.State == SignUpState.Booked ? signUp.Booking : null,
            signUp.CreatedAt,
            signUp.ExpiresAt is { } deadline ? SignUpRules.LimitToEvent(deadline, rules) : null
        )
        {
            Session = session,
            OtherNames = [.. signUp.Names.Skip(1)],
        };
}

/// <summary>A question as it was asked, with its answer.</summary>
public sealed record AnsweredQuestion(string Question, string Answer);
