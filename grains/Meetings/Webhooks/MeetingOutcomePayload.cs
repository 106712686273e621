namespace Actors.Meetings;

/// <summary>A meeting is over and has an outcome, or a late arrival has changed that outcome.</summary>
/// <param name="Slug">The BigBlueButton server or pool for which the meeting was created.</param>
/// <param name="IdempotentId">The ID that the meeting's creator chose.</param>
/// <param name="Name">The meeting's subject.</param>
/// <param name="Start">The start that the outcome is about, or null if the meeting has none.</param>
/// <param name="Outcome">What became of the meeting.</param>
public sealed record MeetingOutcomePayload(
    string Slug,
    string IdempotentId,
    string Name,
    DateTimeOffset? Start,
    MeetingOutcome Outcome
);
