namespace Actors.Meetings;

/// <summary>The role with which a participant joins a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.role")]
public enum MeetingRole
{
    /// <summary>Joins as a BigBlueButton viewer.</summary>
    User = 0,

    /// <summary>Joins as a BigBlueButton moderator.</summary>
    Agent = 1,
}
