namespace Actors.Meetings;

/// <summary>The IDs of a meeting that has changed.</summary>
/// <param name="PublicId">Fetch the meeting with <c>GET /api/meetings/by-public-id/{publicId}</c>.</param>
/// <param name="Slug">The BigBlueButton server or pool for which the meeting was created.</param>
/// <param name="IdempotentId">The ID that the meeting's creator chose. It is unique for the slug.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.changed-meeting")]
public sealed record ChangedMeeting(Guid PublicId, string Slug, string IdempotentId)
{
    internal static ChangedMeeting From(Guid id, StoredMeeting meeting) =>
        new(MeetingPublicId.Of(id, meeting.Created), meeting.Content.Slug, meeting.Content.IdempotentId);
}
