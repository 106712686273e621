namespace Actors.Meetings;

/// <summary>A period in which a person came to a meeting without being in its conference.</summary>
/// <param name="LinkNumber">The number of the person's link, or 0 for all people who used a shared link.</param>
/// <param name="Name">The name on the link, or null if it has none.</param>
/// <param name="Until">When the person was last seen waiting. It can be up to a minute early.</param>
/// <param name="CouldNotConnect">
/// Whether BigBlueButton failed the join, never listed the person, or was down when she left.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.wait")]
public sealed record MeetingWait(
    int LinkNumber,
    string? LinkId,
    string? Name,
    bool IsModerator,
    DateTimeOffset From,
    DateTimeOffset Until,
    bool CouldNotConnect
);
