namespace Actors.Meetings;

/// <summary>A guest cannot come, or has taken that answer back.</summary>
/// <param name="Slug">The BigBlueButton server or pool for which the meeting was created.</param>
/// <param name="IdempotentId">The ID that the meeting's creator chose.</param>
/// <param name="Name">The meeting's subject.</param>
/// <param name="Start">The start that the answer is about.</param>
/// <param name="LinkId">The ID that the creator of the guest's link chose.</param>
/// <param name="Participant">An opaque ID of that link.</param>
public sealed record MeetingDeclinePayload(
    string Slug,
    string IdempotentId,
    string Name,
    DateTimeOffset? Start,
    string LinkId,
    string Participant
);
