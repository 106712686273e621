namespace Actors.Meetings;

/// <summary>Derives what became of a meeting from what was observed.</summary>
internal sealed class OutcomeRules(MeetingState state, TimeZoneInfo zone)
{
    private readonly StoredMeeting _meeting = state.GetMeeting();
    private readonly MeetingEvidence _evidence = state.Evidence;

    public MeetingHours Hours { get; } = MeetingHours.Of(state.GetMeeting(), zone);

    /// <summary>
    /// From when coming counts. What was seen before the meeting was moved belongs to its previous occurrence.
    /// </summary>
    public DateTimeOffset Opening => _evidence.Since is { } since && since > Hours.Opening ? since : Hours.Opening;

    private bool HaveMet => _evidence.LastMet >= Opening;

    /// <summary>Cancelling a meeting after its end only disables its links.</summary>
    private bool IsCancelled => _meeting.IsCancelled && !(_meeting.Closed > Hours.End);

    /// <summary>Returns the outcome, or null while the meeting is not over.</summary>
    public MeetingOutcome? Find(DateTimeOffset now) =>
        _evidence.IsFinal || (_evidence.WasReachable is not null && IsOver(now)) ? Decide() : null;

    /// <summary>Returns the outcome for the totals and the webhooks, to which an erasure is no news.</summary>
    public MeetingOutcome? FindCounted(DateTimeOffset now)
    {
        var outcome = Find(now);
        return outcome is MeetingOutcome.Unknown && _evidence.IsIncomplete ? _evidence.Announced ?? outcome : outcome;
    }

    /// <summary>Returns the outcome of a meeting that is taken to be over.</summary>
    public MeetingOutcome Decide() =>
        _evidence is { IsFinal: true, IsIncomplete: false, Announced: { } final } ? final : Derive();

    /// <summary>Returns whether moving the meeting to another start leaves an occurrence behind.</summary>
    public bool IsEndedByMove(DateTimeOffset start, DateTimeOffset now)
    {
        var hasAnyoneCome = CountSightings() > 0;
        if (_evidence.IsFinal || IsOver(now))
        {
            // A meeting that was already over when it was created had a mistyped date.
            return _meeting.Created < Hours.End || hasAnyoneCome;
        }

        // While it is going on, a new start within the next hour is only a delay.
        var hasBegun = HaveMet || (hasAnyoneCome && now >= Hours.Start);
        return hasBegun && start > Hours.LastVisit;
    }

    /// <summary>Returns from when to when guests waited in the meeting's hours, or null if none did.</summary>
    public TimeWindow? FindGuestWait() => GetWait(ListVisits(MeetingRole.User));

    /// <summary>Returns from when to when guests waited for an earlier occurrence, or null if none did.</summary>
    public TimeWindow? FindGuestWait(Occurrence earlier) =>
        GetWait(
            _evidence.Visits.Where(visit =>
                visit.Role is MeetingRole.User && visit.Until >= earlier.Opening && visit.From <= earlier.End
            )
        );

    /// <summary>
    /// Returns a state from which a person was erased, marked so that its outcome stays or is unknown.
    /// </summary>
    public MeetingState KeepOutcome(MeetingState rest, DateTimeOffset now)
    {
        var remaining = new OutcomeRules(rest, zone);
        var isChanged = Find(now) is null
            ? remaining.CountSightings() < CountSightings()
            : remaining.Derive() != Derive();
        return isChanged ? rest with { Evidence = rest.Evidence with { IsIncomplete = true } } : rest;
    }

    /// <summary>Returns a state whose observations have expired, marked so that an outcome that it has stays.</summary>
    public MeetingState KeepOutcomeAfterExpiry(MeetingState rest, DateTimeOffset now)
    {
        if (_evidence.Announced is null)
        {
            return KeepOutcome(rest, now);
        }

        var isChanged = new OutcomeRules(rest, zone).Derive() != Derive();
        return isChanged ? rest with { Evidence = rest.Evidence with { IsFinal = true } } : rest;
    }

    private static TimeWindow? GetWait(IEnumerable<Visit> visits)
    {
        var waits = visits.Where(visit => visit.Kind is not VisitKind.Joined).ToList();
        return waits.Count == 0 ? null : new(waits.Min(wait => wait.From), waits.Max(wait => wait.Until));
    }

    /// <summary>
    /// A meeting goes on past its end while someone is in it, waits or is joining, but at most an hour.
    /// </summary>
    private bool IsOver(DateTimeOffset now)
    {
        if (!(Hours.End <= now))
        {
            return false;
        }

        var recently = now - MeetingEvidence.MaxPause;
        var isAnyoneThere =
            state.GetAttendance().Any(entry => entry.IsPresent && entry.LastSeen > recently)
            || _evidence.Visits.Any(visit => visit.Kind is not VisitKind.Joined && visit.Until > recently)
            || JoinChecks.FindDueTime(state) is not null;
        return !isAnyoneThere
            || _meeting.Closed is not null
            || _evidence.Announced is not null
            || now > Hours.LastVisit;
    }

    private MeetingOutcome Derive()
    {
        if (HaveMet)
        {
            return MeetingOutcome.Held;
        }

        if (_evidence.IsIncomplete)
        {
            return MeetingOutcome.Unknown;
        }

        if (WasHeldEarly())
        {
            return MeetingOutcome.Held;
        }

        if (HasFailedToConnect(MeetingRole.User) || HasFailedToConnect(MeetingRole.Agent))
        {
            return MeetingOutcome.CouldNotConnect;
        }

        var guests = ListInvitedGuests();
        if (IsCancelled || _meeting.Closed < Hours.Start || HaveDeclinedAndStayedAway(guests))
        {
            return MeetingOutcome.Cancelled;
        }

        // On a portal's own page, a guest without a personal link waits unseen. One whose email did not leave may
        // not have known of the date.
        var seesHosts = _evidence.WasReachable is true;
        var seesGuests = seesHosts && guests.Count > 0 && !guests.Exists(_evidence.IsUnreached);
        return (Host: HasCome(MeetingRole.Agent), Guest: HasCome(MeetingRole.User)) switch
        {
            (Host: true, Guest: true) => ExplainWhyApart(),
            (Host: false, Guest: true) when seesHosts => MeetingOutcome.HostDidNotCome,
            (Host: true, Guest: false) when seesGuests => MeetingOutcome.GuestDidNotCome,
            (Host: false, Guest: false) when seesGuests => MeetingOutcome.NoOneCame,
            _ => MeetingOutcome.Unknown,
        };
    }

    /// <summary>An early call was the meeting if it was the same day or staff then closed it, and no one came again.</summary>
    /// <remarks>
    /// The call in which a meeting is moved usually goes on for a while. It is the previous occurrence.
    /// </remarks>
    private bool WasHeldEarly() =>
        _evidence.LastMet is { } met
        && (met >= Hours.EarliestCall || _meeting.Closed < Hours.Start)
        && !(met - _evidence.Since <= MeetingHours.Margin)
        && !IsCancelled
        && CountSightings() == 0;

    /// <summary>An outage counts only if it hit a join, or if the person did not come back after it.</summary>
    private bool HasFailedToConnect(MeetingRole role)
    {
        var visits = ListVisits(role).ToList();
        return visits.Exists(visit =>
            visit.Kind is VisitKind.FailedJoin || (visit.Kind is VisitKind.WaitedInOutage && !HasReturned(visit))
        );

        bool HasReturned(Visit outage) =>
            visits.Exists(later => later.IsBySamePerson(outage) && later.From > outage.Until);
    }

    /// <summary>A guest opens the meeting's page in order to decline, so only what she did afterwards counts.</summary>
    private bool HaveDeclinedAndStayedAway(List<StoredLink> guests)
    {
        var declined = guests.Max(guest => guest.Declined);
        return declined is not null
            && guests.TrueForAll(guest => guest.Declined is not null)
            && !ListVisits(MeetingRole.User).Any(visit => visit.Until > declined)
            && !ListAttendees(MeetingRole.User).Exists(entry => entry.LastSeen > declined);
    }

    /// <summary>Decides for a host and a guest who both came, and whom no poll has listed together.</summary>
    private MeetingOutcome ExplainWhyApart()
    {
        var unlisted = Enum.GetValues<MeetingRole>()
            .SelectMany(ListVisits)
            .Where(visit => JoinChecks.IsUnlisted(visit, state))
            .ToList();
        if (unlisted.Count == 0)
        {
            return MeetingOutcome.MissedEachOther;
        }

        return unlisted.TrueForAll(visit => visit.WasWatched is true)
            ? MeetingOutcome.CouldNotConnect
            : MeetingOutcome.Unknown;
    }

    private bool HasCome(MeetingRole role) => ListVisits(role).Any() || ListAttendees(role).Count > 0;

    private int CountSightings() =>
        Enum.GetValues<MeetingRole>().Sum(role => ListVisits(role).Count() + ListAttendees(role).Count);

    /// <summary>Returns the visits that count. After the end, only an attempt to join does.</summary>
    /// <remarks>
    /// A late join changes an outcome only once its result is known, so that no wrong one is announced.
    /// </remarks>
    private IEnumerable<Visit> ListVisits(MeetingRole role) =>
        from visit in _evidence.Visits
        let latest = visit.Kind is VisitKind.Waited or VisitKind.WaitedInOutage ? Hours.End : Hours.LastVisit
        where visit.Role == role && visit.Until >= Opening && !(visit.From > latest)
        where _evidence.Announced is null || !JoinChecks.IsPending(visit, state)
        select visit;

    private List<AttendanceEntry> ListAttendees(MeetingRole role) =>
        [
            .. state
                .GetAttendance()
                .Where(entry =>
                    entry.IsModerator == (role is MeetingRole.Agent)
                    && entry.LastSeen >= Opening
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
