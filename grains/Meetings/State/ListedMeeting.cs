namespace Actors.Meetings;

/// <summary>A row in the list of meetings.</summary>
/// <param name="Number">
/// The meeting's ID in console URLs. The GUID is not used there, because anyone who knows it can join.
/// </param>
/// <param name="Start">
/// The planned start, or else the time at which joining opens. Null if the meeting has neither.
/// </param>
/// <param name="Closed">When the meeting was permanently closed, or null if it is open.</param>
/// <param name="Cancelled">Whether the meeting was closed by cancelling it.</param>
/// <param name="Participants">The current number of participants.</param>
/// <param name="Outcome">What became of the meeting, or null while it is not over.</param>
/// <param name="Occurrence">
/// Null for the meeting's current date. A date that was over when the meeting was moved has a number, from 1.
/// </param>
/// <param name="Duration">The planned minutes of the current date, rounded up, or null.</param>
public sealed record ListedMeeting(
    long Number,
    Guid Id,
    string Slug,
    string Name,
    DateTimeOffset Created,
    DateTimeOffset? Start,
    DateTimeOffset? Closed,
    bool Cancelled,
    int Participants = 0,
    MeetingOutcome? Outcome = null,
    int? Occurrence = null,
    string IdempotentId = "",
    int? Duration = null
);
