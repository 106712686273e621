namespace Actors.Meetings;

/// <summary>A persisted meeting. <see cref="MeetingInfo"/> describes the properties.</summary>
/// <param name="Address">The public base URL of Actors at the time the meeting was created.</param>
/// <param name="Original">
/// The definition as it was created, or null if the meeting has never been rescheduled. A repeated create request is
/// compared with it.
/// </param>
/// <param name="RecordingsExpiredUntil">The deletion of the recordings before this time has been queued.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.stored")]
internal sealed record StoredMeeting(
    MeetingDefinition Content,
    string Address,
    DateTimeOffset Created,
    DateTimeOffset Updated,
    string Server,
    ImmutableArray<string> UsedServers,
    ImmutableArray<MeetingParameter> CreateAnswer,
    DateTimeOffset? LastTimeRunning,
    DateTimeOffset? Closed = null,
    bool IsCancelled = false,
    int Revision = 0,
    MeetingDefinition? Original = null,
    DateTimeOffset? RecordingsExpiredUntil = null,
    bool IsAdjourned = false,
    ImmutableArray<string>? FormerNames = null,
    string? CancellationReason = null
)
{
    private const int MaxFormerNames = 50;

    public bool IsSample => SampleIds.IsSample(Content.Slug);

    /// <summary>Returns the former subjects that the meeting has once its subject is the given one.</summary>
    public ImmutableArray<string>? GetFormerNamesAfter(string name) =>
        name == Content.Name
            ? FormerNames
            : (FormerNames ?? []).Add(Content.Name).TakeLast(MaxFormerNames).ToImmutableArray();

    /// <summary>Returns a copy whose conference is on the given BigBlueButton server.</summary>
    public StoredMeeting MoveTo(string server) =>
        this with
        {
            Server = server,
            UsedServers = UsedServers.Contains(server) ? UsedServers : UsedServers.Add(server),
        };

    /// <summary>
    /// Returns the meeting's start, or the link's opening time if that is later. Returns null if neither is set.
    /// </summary>
    public DateTimeOffset? GetStartTime(TimeZoneInfo zone, StoredLink? link = null)
    {
        var plan = MeetingPlan.Parse(Content.Metadata, zone);
        return new[] { plan.Start ?? Content.NotBefore, link?.Content.NotBefore }.Max();
    }

    /// <summary>Returns the end that calendars show, or null if the meeting has no start.</summary>
    public DateTimeOffset? GetEndTime(TimeZoneInfo zone, StoredLink? link = null) =>
        CalendarAttachment.GetTimeRange(Content, link?.Content, zone)?.End;
}
