namespace Actors.Meetings;

/// <summary>What Actors observed of a meeting besides the attendance. <see cref="OutcomeRules"/> interprets it.</summary>
/// <param name="Visits">In the order of their start. Limited by <see cref="MaxVisits"/>.</param>
/// <param name="LastMet">When a poll last saw a host and a guest in the conference together, or null.</param>
/// <param name="WasReachable">
/// Whether Actors was reachable from the start to the end, and BigBlueButton at some time. Null until the end.
/// </param>
/// <param name="IsIncomplete">Whether observations that mattered were erased, have expired or did not fit.</param>
/// <param name="Announced">The outcome that the totals and the latest webhook event have, or null.</param>
/// <param name="Announcements">How many such events there were for the current hours.</param>
/// <param name="Unreached">The numbers of the links whose latest email did not leave in time. Null until the end.</param>
/// <param name="Server">The BigBlueButton server that the meeting had at its end, or null until then.</param>
/// <param name="IsFinal">Whether <paramref name="Announced"/> stands, whatever the observations would give now.</param>
/// <param name="Since">
/// When the previous occurrence was moved, or null. What was seen until then belongs to that one.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.evidence")]
internal sealed record MeetingEvidence(
    ImmutableArray<Visit> Visits,
    DateTimeOffset? LastMet = null,
    bool? WasReachable = null,
    bool IsIncomplete = false,
    MeetingOutcome? Announced = null,
    int Announcements = 0,
    ImmutableArray<int>? Unreached = null,
    string? Server = null,
    bool IsFinal = false,
    DateTimeOffset? Since = null
)
{
    public const int MaxVisits = 1_000;

    /// <summary>A background tab reports once a minute. After a longer pause than this, the person had left.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(2);

    /// <summary>A visit is extended only by this much or more, so that most reports and joins need no write.</summary>
    private static readonly TimeSpan s_resolution = TimeSpan.FromSeconds(30);

    public static MeetingEvidence None { get; } = new([]);

    /// <summary>Returns the evidence with one more sighting, or the same instance if that adds nothing.</summary>
    public MeetingEvidence Add(Visit sighting)
    {
        if (sighting.Kind is VisitKind.ReportedRefusal)
        {
            // Anyone who has a link can report one, but BigBlueButton refuses only people whom Actors sends to it.
            var wasSent = Visits.Any(visit =>
                visit.Kind is VisitKind.Joined
                && visit.IsBySamePerson(sighting)
                && sighting.From - visit.Until <= MaxPause
            );
            return wasSent ? Add(sighting with { Kind = VisitKind.FailedJoin }) : this;
        }

        if (sighting.Kind is VisitKind.WaitedInOutage)
        {
            var waiting = Extend(Visits, sighting with { Kind = VisitKind.Waited });
            return waiting.Extend(waiting.Visits, sighting);
        }

        return Extend(Visits.RemoveAll(visit => IsRefutedBy(visit, sighting)), sighting);
    }

    public bool IsUnreached(StoredLink link) => Unreached?.Contains(link.Number) is true;

    public MeetingEvidence Without(Predicate<Visit> match) => this with { Visits = Visits.RemoveAll(match) };

    /// <summary>Returns the evidence for other hours. Earlier waits stay on record, but no longer count.</summary>
    public MeetingEvidence Move(MeetingHours from, MeetingHours to)
    {
        if (from == to)
        {
            return this;
        }

        var keepsStart = from.Start == to.Start;
        return new(
            Visits,
            keepsStart || LastMet >= to.Opening ? LastMet : null,
            IsIncomplete: keepsStart && IsIncomplete,
            Since: Since
        );
    }

    /// <summary>Returns the waits and failed joins, with the names that the links have now.</summary>
    public ImmutableArray<MeetingWait> ListWaits(MeetingState state)
    {
        var content = state.GetMeeting().Content;
        var links = state.Links.ToDictionary(link => link.Number, link => link.Content);
        var waits =
            from visit in Visits
            where
                visit.Kind is not VisitKind.Joined || (visit.WasWatched is true && JoinChecks.IsUnlisted(visit, state))
            let link = links.GetValueOrDefault(visit.Link)
            let isHost = visit.Role is MeetingRole.Agent
            let sharedName = isHost ? content.AgentFullName : content.UserFullName
            select new MeetingWait(
                visit.Link,
                link?.Id,
                visit.Link == MeetingRecord.NoLink ? sharedName : link?.Name,
                isHost,
                visit.From,
                visit.Until,
                CouldNotConnect: visit.Kind is not VisitKind.Waited
            );
        return [.. waits];
    }

    private static bool IsRefutedBy(Visit visit, Visit sighting) =>
        visit.IsBySamePerson(sighting)
        && (visit.Kind, sighting.Kind) switch
        {
            // BigBlueButton can refuse a person whom Actors has just sent to it, and who therefore was not let in.
            (VisitKind.Joined, VisitKind.FailedJoin) => sighting.From - visit.From <= s_resolution,

            // The person is still there after the outage, so it has prevented nothing.
            (VisitKind.WaitedInOutage, VisitKind.Waited or VisitKind.Joined) => sighting.From - visit.Until <= MaxPause,
            _ => false,
        };

    /// <summary>Lengthens the person's latest visit of the sighting's kind, or begins another.</summary>
    private MeetingEvidence Extend(ImmutableArray<Visit> visits, Visit sighting)
    {
        var latest = visits.LastOrDefault(visit => visit.Kind == sighting.Kind && visit.IsBySamePerson(sighting));
        if (latest is null || sighting.From - latest.Until > MaxPause || latest.Until < Since)
        {
            visits = visits.Add(sighting);
        }
        else if (sighting.Until - latest.Until >= s_resolution)
        {
            visits = visits.Replace(latest, latest with { Until = sighting.Until, WasWatched = null });
        }

        if (visits.Length > MaxVisits)
        {
            return this with { Visits = visits.RemoveAt(0), IsIncomplete = true };
        }

        return visits == Visits ? this : this with { Visits = visits };
    }
}

/// <summary>What a person did, or tried, in one unbroken period.</summary>
/// <param name="Link">The number of the personal link, or <see cref="MeetingRecord.NoLink"/> for a shared one.</param>
/// <param name="WasWatched">
/// For a join that was not listed in time, whether the polls would have shown the person. See <see cref="JoinChecks"/>.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.visit")]
internal sealed record Visit(
    int Link,
    MeetingRole Role,
    VisitKind Kind,
    DateTimeOffset From,
    DateTimeOffset Until,
    bool? WasWatched = null
)
{
    /// <summary>All people who share a link count as one person, which bounds what an open link can store.</summary>
    public bool IsBySamePerson(Visit other) => Link == other.Link && Role == other.Role;
}

[GenerateSerializer, Alias("actors.meetings.visit-kind")]
internal enum VisitKind
{
    /// <summary>The lobby page was open, or the link turned the person away for lack of a host.</summary>
    Waited = 0,

    /// <summary>Actors sent the person to the conference. She came, but may not have got in.</summary>
    Joined = 1,

    /// <summary>A join failed because of BigBlueButton.</summary>
    FailedJoin = 2,

    /// <summary>The browser says that BigBlueButton refused it. It is stored as a failed join, if it can be true.</summary>
    ReportedRefusal = 3,

    /// <summary>
    /// BigBlueButton was down while the person waited. It is removed if she stays until that is over.
    /// </summary>
    WaitedInOutage = 4,
}
