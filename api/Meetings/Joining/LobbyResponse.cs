namespace Actors.Api.Meetings;

/// <summary>The data shown on a meeting's lobby page.</summary>
/// <param name="Id">The meeting's GUID.</param>
/// <param name="Start">The planned start, or null.</param>
/// <param name="Duration">The planned duration in minutes, or null.</param>
/// <param name="Place">The physical location, or null.</param>
/// <param name="Prepare">What participants should have ready, such as documents.</param>
/// <param name="Opens">When the join button appears, or null if it is always shown.</param>
/// <param name="Closes">When the link expires, or null if it does not.</param>
/// <param name="Over">Whether the meeting has taken place, has expired or is closed.</param>
/// <param name="Running">Whether the conference is running.</param>
/// <param name="AsksName">Whether the page must prompt for a display name.</param>
/// <param name="JoinUrl">
/// The URL of the join button: the visitor's personal link, or the shared user link if they have none.
/// </param>
/// <param name="Person">The display name on the visitor's personal link, or null without a personal link.</param>
/// <param name="OpensStrictly">
/// True if the visitor must wait until <c>opens</c> even when the conference is already running.
/// </param>
/// <param name="Now">The current time according to the API process.</param>
/// <param name="Cancelled">Whether the meeting has been cancelled.</param>
/// <param name="WaitsForAgent">Whether the visitor can join only while an agent is in the conference.</param>
/// <param name="AgentPresent">Whether an agent is in the conference.</param>
/// <param name="Revision">How many times the meeting has been rescheduled.</param>
public sealed record LobbyResponse(
    Guid Id,
    string Name,
    DateTimeOffset? Start,
    double? Duration,
    string? Place,
    IReadOnlyList<string> Prepare,
    DateTimeOffset? Opens,
    DateTimeOffset? Closes,
    bool Over,
    bool Running,
    int Participants,
    bool AsksName,
    string JoinUrl,
    string? Person,
    bool OpensStrictly,
    DateTimeOffset Now,
    bool Cancelled,
    bool WaitsForAgent,
    bool AgentPresent,
    int Revision
)
{
    /// <summary>
    /// If the meeting has no opening time, the join button appears this long before the planned start.
    /// </summary>
    private static readonly TimeSpan s_defaultOpeningLeadTime = TimeSpan.FromMinutes(10);

    /// <summary>A guest who comes longer than this before the opening is only checking the link.</summary>
    private static readonly TimeSpan s_earliestArrival = TimeSpan.FromHours(1);

    /// <summary>Whether the call has taken place and has no agent any more. An earlier trial does not count.</summary>
    public bool AgentHasLeft { get; init; }

    /// <summary>Whether the server is the simulated one of the sample data. Its rooms have no video or sound.</summary>
    public bool Simulated { get; init; }

    /// <summary>Since when BigBlueButton has not responded, or null. The counts are then unknown.</summary>
    public DateTimeOffset? UnavailableSince { get; init; }

    /// <summary>Whether the visitor has said "I cannot come".</summary>
    public bool Declined { get; init; }

    /// <summary>Until when the visitor can decline or take that back, or null if not at all.</summary>
    public DateTimeOffset? DeclinableUntil { get; init; }

    /// <summary>Why the meeting was cancelled, or null.</summary>
    public string? CancellationReason { get; init; }

    /// <summary>The name under which staff see the visitor, or null.</summary>
    internal string? GuestName { get; private init; }

    /// <summary>Whether the visitor has yet to meet the other side, as opposed to looking back after the call.</summary>
    /// <remarks>After the start, a decline cannot be taken back, so a guest who comes after all is waiting.</remarks>
    internal bool IsWaiting =>
        !Over && !(Now > Closes) && !(AgentHasLeft && HasAttended) && !(Declined && Now < DeclinableUntil);

    /// <summary>Whether staff are alerted about the visitor.</summary>
    internal bool IsWaitingGuest => IsWaiting && !IsAgent && !AgentPresent && !(Now + s_earliestArrival < Opens);

    private bool IsAgent { get; init; }

    private bool HasAttended { get; init; }

    /// <summary>Creates the lobby data for one visitor.</summary>
    /// <param name="baseUrl">The public base URL of Actors, without a trailing slash.</param>
    /// <param name="link">The visitor's personal link, or null.</param>
    internal static LobbyResponse Create(
        MeetingInfo meeting,
        MeetingPresence presence,
        string baseUrl,
        DateTimeOffset now,
        TimeZoneInfo zone,
        LinkInfo? link = null
    )
    {
        var content = meeting.Content with { NotAfter = meeting.Closed ?? meeting.Content.NotAfter };
        var plan = MeetingPlan.Parse(content.Metadata, zone);
        var url = meeting.GetUrl(baseUrl);
        var closes = link?.Content.NotAfter;
        if (closes is null || content.NotAfter < closes)
        {
            closes = content.NotAfter;
        }

        var earliestCall = (plan.Start ?? now) - s_defaultOpeningLeadTime;
        return new LobbyResponse(
            meeting.Id,
            content.Name,
            plan.Start,
            plan.DurationMinutes,
            plan.Venue,
            plan.ItemsToPrepare,
            GetOpeningTime(content, plan.Start, link?.Content),
            closes,
            meeting.Closed is not null || IsOver(meeting, presence, plan, now),
            presence.Running,
            presence.Participants,
            link is null && content.UserFullName is null,
            link is null ? $"{url}join/user/{meeting.UserKey}/" : $"{url}join/link/{link.Key}/",
            link?.Content.Name,
            link?.Content.NotBefore is not null,
            now,
            meeting.IsCancelled,
            content.WaitsForAgent && link?.Content.Role is not MeetingRole.Agent,
            presence.Moderators > 0,
            meeting.Revision
        )
        {
            AgentHasLeft = content.WaitsForAgent && presence.Moderators == 0 && meeting.LastTimeRunning >= earliestCall,
            Simulated = SampleIds.IsSample(content.Slug),
            UnavailableSince = presence.UnavailableSince,
            Declined = link?.Declined is not null,
            DeclinableUntil = link?.DeclinableUntil,
            CancellationReason = link is null ? meeting.CancellationReason : link.CancellationReason,
            HasAttended = link?.FirstUsed >= earliestCall,
            GuestName = link?.Content.Name ?? content.UserFullName,
            IsAgent = link?.Content.Role is MeetingRole.Agent,
        };
    }

    /// <summary>
    /// Returns the lobby for a personal link that no longer works. The meeting may have changed since the link ended,
    /// so it tells only that the meeting is over or cancelled.
    /// </summary>
    internal LobbyResponse WithoutDetails() =>
        new(
            Id,
            Name: "",
            Start: null,
            Duration: null,
            Place: null,
            Prepare: [],
            Opens: null,
            Closes: null,
            Over: true,
            Running: false,
            Participants: 0,
            AsksName: false,
            JoinUrl,
            Person,
            OpensStrictly: false,
            Now,
            Cancelled,
            WaitsForAgent: false,
            AgentPresent: false,
            Revision: 0
        )
        {
            CancellationReason = CancellationReason,
        };

    /// <summary>Returns when the join button appears, or null if it is always shown.</summary>
    private static DateTimeOffset? GetOpeningTime(
        MeetingDefinition meeting,
        DateTimeOffset? start,
        LinkDefinition? link
    )
    {
        // The meeting's opening time does not apply to agents.
        if (link is { Role: MeetingRole.Agent })
        {
            return link.NotBefore;
        }

        // If the link has its own opening time, use that time, unless the meeting opens later.
        if (link?.NotBefore is { } linkOpens)
        {
            return meeting.NotBefore > linkOpens ? meeting.NotBefore : linkOpens;
        }

        return meeting.NotBefore ?? start - s_defaultOpeningLeadTime;
    }

    /// <summary>
    /// Returns whether the meeting is over. A meeting with a running conference is never over. Otherwise, it is over if
    /// it has expired, or if it took place and its planned end has passed.
    /// </summary>
    private static bool IsOver(MeetingInfo meeting, MeetingPresence presence, MeetingPlan plan, DateTimeOffset now)
    {
        if (presence.Running)
        {
            return false;
        }

        if (now > meeting.Content.NotAfter)
        {
            return true;
        }

        return meeting.LastTimeRunning is not null
            && plan.DurationMinutes is { } minutes
            && now > plan.Start?.AddMinutes(minutes);
    }
}
