namespace Actors.Meetings;

/// <summary>Derives the ID by which webhook events name a meeting.</summary>
/// <remarks>
/// Unlike the GUID, it opens nothing without an API key. Unlike the number and the idempotent ID, it cannot be guessed,
/// so a key that may read meetings still cannot list them.
/// </remarks>
public static class MeetingPublicId
{
    public static Guid Of(Guid id, DateTimeOffset created) => MeetingRecord.GetId(id, MeetingRecord.NoLink, created);
}
