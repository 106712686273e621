namespace Actors.Meetings;

/// <summary>A conference that Actors saw running has ended.</summary>
/// <param name="Slug">The BigBlueButton server or pool for which the meeting was created.</param>
/// <param name="IdempotentId">The ID that the meeting's creator chose.</param>
/// <param name="Name">The meeting's subject.</param>
/// <param name="StartedAt">When Actors first saw the conference running.</param>
public sealed record MeetingEndedPayload(string Slug, string IdempotentId, string Name, DateTimeOffset StartedAt);
