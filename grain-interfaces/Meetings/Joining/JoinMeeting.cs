namespace Actors.Meetings;

/// <summary>A request to join a meeting.</summary>
/// <param name="Key">The secret from the join link.</param>
/// <param name="FullName">The display name to use if the meeting does not define one, or null.</param>
/// <param name="IsPreview">Whether to only check the link. A usable one gives <c>NeedsConfirmation</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join")]
public sealed record JoinMeeting(MeetingRole Role, string Key, string? FullName, bool IsPreview = false);
