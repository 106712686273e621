namespace Actors.Meetings;

/// <summary>Derives what became of a meeting from what was observed (ADR 182).</summary>
internal sealed class OutcomeRules(MeetingState state, TimeZoneInfo zone)
{
    private readonly StoredMeeting _meeting = state.GetMeeting();
    private readonly MeetingEvidence _evidence = state.Evidence;

    public MeetingHours Hours { get; } = MeetingHours.Of(state.GetMeeting(), zone);

    /// <summary>Returns the outcome, or null while the meeting is not over.</summary>
    public MeetingOutcome? Find(DateTimeOffset now) => IsOver(now) ? Derive() : null;

    /// <summary>Returns from when to when guests waited in the meeting's hours, or null if none did.</summary>
    public TimeWindow? FindGuestWait()
    {
        var waits = ListVisits(MeetingRole.User).Where(visit => visit.Kind is not VisitKind.Joined).ToList();
        return waits.Count == 0 ? null : new(waits.Min(wait => wait.From), waits.Max(wait => wait.Until));
    }

    /// <summary>Returns a state from which data was deleted, marked so that its outcome stays or is unknown.</summary>
    /// <param name="rest">This state without an erased person, or without what has expired.</param>
    public MeetingState KeepOutcome(MeetingState rest, DateTimeOffset now)
    {
        var remaining = new OutcomeRules(rest, zone);
        var isChanged = IsOver(now) ? remaining.Derive() != Derive() : remaining.CountSightings() < CountSightings();
        return isChanged ? rest with { Evidence = rest.Evidence with { IsIncomplete = true } } : rest;
    }

    /// <summary>A meeting goes on past its end for as long as someone is in it or waits, but at most an hour.</summary>
    private bool IsOver(DateTimeOffset now)
    {
        if (!(Hours.End <= now) || _evidence.WasReachable is null)
        {
            return false;
        }

        var recently = now - MeetingEvidence.MaxPause;
        var isAnyoneThere =
            state.GetAttendance().Any(entry => entry.IsPresent && entry.LastSeen > recently)
            || _evidence.Visits.Any(visit => visit.Kind is not VisitKind.Joined && visit.Until > recently);
        return !isAnyoneThere
            || _meeting.Closed is not null
            || _evidence.Announced is not null
            || now > Hours.LastVisit;
    }

    private MeetingOutcome Derive()
    {
        if (_evidence.LastMet >= Hours.Opening)
        {
            return MeetingOutcome.Held;
        }

        if (_evidence.IsIncomplete)
        {
            return MeetingOutcome.Unknown;
        }

        if (WasHeldEarly() || WereLetInTogether())
        {
            return MeetingOutcome.Held;
        }

        if (
            ListVisits(MeetingRole.User)
                .Concat(ListVisits(MeetingRole.Agent))
                .Any(visit => visit.Kind is VisitKind.FailedJoin)
        )
        {
            return MeetingOutcome.CouldNotConnect;
        }

        var guests = ListInvitedGuests();
        var haveAllDeclined = guests.Count > 0 && guests.TrueForAll(guest => guest.Declined is not null);
        if (_meeting.IsCancelled || _meeting.Closed < Hours.Start || haveAllDeclined)
        {
            return MeetingOutcome.Cancelled;
        }

        // On a portal's own page, a guest without a personal link waits unseen. One whose email did not leave may
        // not have known of the date.
        var seesHosts = _evidence.WasReachable is true;
        var seesGuests = seesHosts && guests.Count > 0 && !guests.Exists(_evidence.IsUnreached);
        return (Host: HasCome(MeetingRole.Agent), Guest: HasCome(MeetingRole.User)) switch
        {
            (Host: true, Guest: true) => MeetingOutcome.MissedEachOther,
            (Host: false, Guest: true) when seesHosts => MeetingOutcome.HostDidNotCome,
            (Host: true, Guest: false) when seesGuests => MeetingOutcome.GuestDidNotCome,
            (Host: false, Guest: false) when seesGuests => MeetingOutcome.NoOneCame,
            _ => MeetingOutcome.Unknown,
        };
    }

    /// <summary>An early call was the meeting if it was the same day or staff then closed it, and no one came again.</summary>
    private bool WasHeldEarly() =>
        _evidence.LastMet is { } met
        && (met >= Hours.EarliestCall || _meeting.Closed < Hours.Start)
        && !_meeting.IsCancelled
        && CountSightings() == 0;

    /// <summary>Decides for people whom no poll has seen together, from what else is known of their times.</summary>
    private bool WereLetInTogether()
    {
        var hosts = ListAttendees(MeetingRole.Agent);
        var guests = ListAttendees(MeetingRole.User);
        return (hosts, guests) switch
        {
            ([], []) => ListJoins(MeetingRole.Agent).Any() && ListJoins(MeetingRole.User).Any(),
            ([], _) => HasJoinedDuring(MeetingRole.Agent, guests),
            (_, []) => HasJoinedDuring(MeetingRole.User, hosts),
            _ => false,
        };
    }

    private bool HasJoinedDuring(MeetingRole role, List<AttendanceEntry> others) =>
        ListJoins(role)
            .Any(join => others.Exists(other => join.Until >= other.FirstSeen && join.From <= other.LastSeen));

    private bool HasCome(MeetingRole role) => ListVisits(role).Any() || ListAttendees(role).Count > 0;

    private int CountSightings() =>
        Enum.GetValues<MeetingRole>().Sum(role => ListVisits(role).Count() + ListAttendees(role).Count);

    private IEnumerable<Visit> ListJoins(MeetingRole role) =>
        ListVisits(role).Where(visit => visit.Kind is VisitKind.Joined);

    /// <summary>Returns the visits that count. After the end, only an attempt to join does.</summary>
    private IEnumerable<Visit> ListVisits(MeetingRole role) =>
        _evidence.Visits.Where(visit =>
            visit.Role == role
            && visit.Until >= Hours.Opening
            && !(visit.From > (visit.Kind is VisitKind.Waited ? Hours.End : Hours.LastVisit))
        );

    private List<AttendanceEntry> ListAttendees(MeetingRole role) =>
        [
            .. state
                .GetAttendance()
                .Where(entry =>
                    entry.IsModerator == (role is MeetingRole.Agent)
                    && entry.LastSeen >= Hours.Opening
                    && !(entry.FirstSeen > Hours.LastVisit)
                ),
        ];

    /// <summary>Returns the guests' personal links that existed before the end, and worked until then.</summary>
    private List<StoredLink> ListInvitedGuests() =>
        state.Links.FindAll(link =>
            link.Content.Role is MeetingRole.User
            && link.Created < Hours.End
            && !(link.Revoked < Hours.End)
            && !link.HasExpired(Hours.Start)
            && !(link.Content.NotBefore >= Hours.End)
        );
}
