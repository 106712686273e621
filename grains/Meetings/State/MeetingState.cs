namespace Actors.Meetings;

/// <summary>The persistent state of a meeting grain.</summary>
[GenerateSerializer, Alias("actors.meetings.state")]
internal sealed record MeetingState
{
    public const string Name = "meeting";

    [Id(0)]
    public StoredMeeting? Meeting { get; set; }

    /// <summary>The personal links, oldest first. Limited by <c>Bbb:MaxLinks</c>.</summary>
    [Id(1)]
    public List<StoredLink> Links { get; set; } = [];

    /// <summary>The number assigned to the most recently created link.</summary>
    [Id(2)]
    public int LastLink { get; set; }

    /// <summary>Keyed hashes of the most recently erased links, or null. Limited by <c>Bbb:MaxLinks</c>.</summary>
    [Id(3)]
    public List<string>? ErasedLinks { get; set; }

    /// <summary>When the meeting was erased, or null. An erased meeting's state holds nothing else.</summary>
    [Id(4)]
    public DateTimeOffset? ErasedAt { get; set; }

    /// <summary>The people who have attended, or null. Limited by <see cref="AttendanceLog.MaxEntries"/>.</summary>
    [Id(5)]
    public List<AttendanceEntry>? Attendance { get; set; }

    /// <summary>
    /// The opaque IDs of the most recently erased attendees, or null. They can still be in the conference, and must not
    /// be recorded again.
    /// </summary>
    [Id(6)]
    public List<string>? ErasedAttendees { get; set; }

    /// <summary>Whether the shared link for users is disabled.</summary>
    [Id(7)]
    public bool IsInvitationOnly { get; set; }
}
