namespace Actors.Meetings;

/// <summary>The persistent state of a meeting. It is never changed in place: methods return a copy.</summary>
[GenerateSerializer, Alias("actors.meetings.state")]
internal sealed record MeetingState
{
    public const string Name = "meeting";

    [Id(0)]
    public StoredMeeting? Meeting { get; init; }

    /// <summary>The personal links, oldest first. Limited by <c>Bbb:MaxLinks</c>.</summary>
    [Id(1)]
    public List<StoredLink> Links { get; init; } = [];

    /// <summary>The number assigned to the most recently created link.</summary>
    [Id(2)]
    public int LastLink { get; init; }

    /// <summary>Keyed hashes of the most recently erased links, or null. Limited by <c>Bbb:MaxLinks</c>.</summary>
    [Id(3)]
    public List<string>? ErasedLinks { get; init; }

    /// <summary>When the meeting was erased, or null. Once its event is queued, the state holds nothing else.</summary>
    [Id(4)]
    public DateTimeOffset? ErasedAt { get; init; }

    /// <summary>The people who have attended, or null. Limited by <see cref="AttendanceLog.MaxEntries"/>.</summary>
    [Id(5)]
    public List<AttendanceEntry>? Attendance { get; init; }

    /// <summary>
    /// The opaque IDs of the most recently erased attendees, or null. They can still be in the conference, and must not
    /// be recorded again.
    /// </summary>
    [Id(6)]
    public List<string>? ErasedAttendees { get; init; }

    /// <summary>Whether the shared link for users is disabled.</summary>
    [Id(7)]
    public bool IsInvitationOnly { get; init; }

    /// <summary>What was observed for the outcome.</summary>
    [Id(8)]
    public MeetingEvidence Evidence { get; init; } = MeetingEvidence.None;

    /// <summary>How many times the shared link for agents has been replaced. See <see cref="SharedHostLink"/>.</summary>
    [Id(9)]
    public int HostLinkRenewals { get; init; }

    /// <summary>
    /// The dates that were over when it was moved, oldest first. Limited by <see cref="Occurrence.MaxCount"/>.
    /// </summary>
    [Id(10)]
    public List<Occurrence> Occurrences { get; init; } = [];

    /// <summary>The number of the latest earlier occurrence, or 0. The current date has the next number.</summary>
    [Id(11)]
    public int LastOccurrence { get; init; }

    /// <summary>The entries that <see cref="MeetingHistory"/> has yet to store, or null.</summary>
    [Id(12)]
    public List<HistoryEntry>? PendingHistory { get; init; }

    /// <summary>The events that <see cref="MeetingWebhooks"/> has yet to queue, or null.</summary>
    [Id(13)]
    public List<PendingEvent>? PendingEvents { get; init; }

    /// <summary>Returns the meeting, for rules that apply only to one that exists.</summary>
    public StoredMeeting GetMeeting() => Meeting ?? throw new InvalidOperationException("The meeting does not exist.");

    public ImmutableArray<AttendanceEntry> GetAttendance() => [.. Attendance ?? []];

    public StoredLink? FindActiveLink(string id) =>
        Links.FindLast(link => link.Content.Id == id && link.Revoked is null);

    public int CountActiveLinks() => Links.Count(link => link.Revoked is null);

    /// <summary>Returns whether a personal link was ever created, except by staff joining from the console.</summary>
    public bool HasInvitees() => LastLink > Links.Count(link => link.IsOwnHostLink());

    /// <summary>Returns a copy in which this link replaces the one with the same number.</summary>
    public MeetingState WithLink(StoredLink link) => WithEachLink(known => known.Number == link.Number ? link : known);

    public MeetingState WithEachLink(Func<StoredLink, StoredLink> change) =>
        this with
        {
            Links = [.. Links.Select(change)],
        };
}
