namespace Actors.Tallying.Attendees;

/// <summary>The sessions that a filter's day or session stands for, and the entries that count for them.</summary>
/// <param name="HasOtherTickets">If false, a session's list can be read from the index of its own tickets.</param>
internal sealed record SessionSelection(IReadOnlyList<EventSession> Sessions, bool HasOtherTickets)
{
    /// <summary>A longer session belongs to each of its days. A shorter one belongs to the day of its start.</summary>
    private static readonly TimeSpan s_longestNight = TimeSpan.FromDays(1);

    private static readonly TimeSpan s_neighbourReach = 2 * AttendanceRules.MaxEntryDistance;

    /// <summary>When a day's entries begin, if a session of the day before makes that differ from the day's start.</summary>
    public DateTimeOffset? DayFrom { get; init; }

    /// <summary>When a day's entries end, if one of its sessions goes on into the next day.</summary>
    public DateTimeOffset? DayUntil { get; init; }

    /// <summary>The entries of other tickets that count for the filter's session, or null.</summary>
    public SessionEntries? OtherEntries { get; init; }

    /// <summary>From the first start to the last end. It is empty without sessions.</summary>
    public TimeWindow Span => GetSpan(Sessions);

    public static TimeWindow GetSpan(IReadOnlyList<EventSession> sessions) =>
        sessions.Count == 0
            ? new(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch)
            : new(sessions.Min(session => session.Start), sessions.Max(session => session.End));

    /// <summary>Returns the time in which sessions can bear on some days.</summary>
    /// <remarks>A neighbour decides where a session's entries end, and a night reaches into the next day.</remarks>
    public static TimeWindow GetSurroundings(TimeWindow days) => Widen(days, s_neighbourReach + s_longestNight);

    /// <summary>Returns null if the filter has neither a day nor a session, or the event has no sessions.</summary>
    /// <param name="known">The sessions of the filter's <see cref="GetSurroundings"/> or more, or null to read them.</param>
    public static async Task<SessionSelection?> ReadAsync(
        Tables tables,
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken,
        IReadOnlyList<EventSession>? known = null
    )
    {
        if (!filter.Rules.Event.HasSessions || filter is { Day: null, SessionId: null })
        {
            return null;
        }

        var store = new EventSessionStore(tables);
        var chosen = await store.FindAsync(campaign, filter.SessionId, cancellationToken);
        List<EventSession> only = chosen is null ? [] : [chosen];
        var irregular = chosen is null
            ? []
            : await IrregularEntry.ListAsync(tables, campaign, GetSpan(only), cancellationToken);
        var hasOthers =
            filter.SessionId is null
            || !irregular.IsEmpty
            || await tables.FindAsync<bool>(
                $"SELECT EXISTS ({AttendeeFilterSql.SelectTicketsWithoutSession})",
                new { campaign },
                cancellationToken
            );
        if (filter.Day is null && (chosen is null || !hasOthers))
        {
            return new(only, HasOtherTickets: false);
        }

        var period = filter.Day is null ? GetSpan(only) : filter.GetPeriod(filter.Rules.Zones[0]);
        var around = GetSurroundings(period);
        var nearby = known is null
            ? await store.ListAsync(campaign, around, EventSession.MaxPerCampaign, cancellationToken)
            : [.. known.Where(session => session.Start < around.Until && around.From < session.End)];
        var runs = await new SessionRunStore(tables).ListAsync(campaign, around, cancellationToken);
        var rules = new AttendanceRules(filter.Rules, nearby, runs);
        var selection = filter.Day is null ? new(only, hasOthers) : SelectDay(rules, period, filter);
        return filter.SessionId is null
            ? selection
            : selection with
            {
                Sessions = [.. selection.Sessions.Intersect(only)],
                HasOtherTickets = hasOthers && chosen is not null,
                OtherEntries = chosen is null
                    ? null
                    : new(
                        [.. rules.ListEntryWindows(chosen)],
                        [.. irregular.Where(entry => entry.FindSession(rules) == chosen.Id)],
                        rules.GetEntrySpan(chosen).From
                    ),
            };
    }

    /// <summary>Last night's session counts for today only for as long as it runs.</summary>
    private static SessionSelection SelectDay(AttendanceRules rules, TimeWindow day, AttendeeFilter filter)
    {
        var overlapping = rules
            .HeldSessions.Select(date => date.Session!)
            .Where(session => session.Start < day.Until && day.From < session.End)
            .ToList();
        var earlier = overlapping.FindAll(session => session.Start < day.From);
        var continued = earlier.FindAll(session =>
            IsLong(session) || (filter.IsToday && filter.Now < session.GetValidity().Until)
        );
        var sessions = overlapping.Except(earlier).Concat(continued).ToList();
        var nights = sessions.Where(session => session.End > day.Until && !IsLong(session));
        return new(sessions, HasOtherTickets: true)
        {
            DayFrom = continued.Min(session => (DateTimeOffset?)rules.GetEntrySpan(session).From)
                ?? earlier.Max(session => (DateTimeOffset?)rules.GetEntrySpan(session).Until),
            DayUntil = nights.Max(session => (DateTimeOffset?)rules.GetEntrySpan(session).Until),
        };
    }

    private static TimeWindow Widen(TimeWindow window, TimeSpan by) => new(window.From - by, window.Until + by);

    private static bool IsLong(EventSession session) => session.End - session.Start > s_longestNight;
}

/// <summary>The entries that count for a session, other than the regular ones of its own tickets.</summary>
/// <param name="Windows">When the entries of tickets without a session count.</param>
/// <param name="From">The time before which such an entry counts for an earlier date.</param>
internal sealed record SessionEntries(
    IReadOnlyList<TimeWindow> Windows,
    IReadOnlyList<IrregularEntry> Irregular,
    DateTimeOffset From
);
