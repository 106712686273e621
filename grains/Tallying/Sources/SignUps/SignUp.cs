namespace Actors.Tallying.Sources;

/// <summary>What one form asked for in one session.</summary>
/// <param name="Places">The number of places asked for. Some tickets may have been cancelled since.</param>
/// <param name="Answers">The questions as they were asked, with their answers.</param>
/// <param name="Booking">The ID for <see cref="BookingStore.ListTicketsAsync"/>.</param>
/// <param name="ExpiresAt">When the hold or the offer ends. Null in other states.</param>
/// <param name="SessionId">Null in an event without sessions. Once it is booked, it follows the tickets.</param>
public sealed record SignUp(
    Guid Id,
    string Campaign,
    SignUpState State,
    string Name,
    string Email,
    string? Type,
    int Places,
    ImmutableArray<TextPair> Answers,
    string? Language,
    Guid Booking,
    DateTimeOffset CreatedAt,
    DateTimeOffset? ExpiresAt,
    Guid? SessionId = null
)
{
    /// <summary>The ID that the sign-ups of one form share. It is that of the first.</summary>
    public Guid FormId { get; init; } = Id;

    /// <summary>The names for its first places, until its tickets have them.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The questions whose answers may be among the <see cref="ShownDetails"/>.</summary>
    public ImmutableArray<string> Disclosed { get; init; } = [];
}
