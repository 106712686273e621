namespace Actors.Tallying.Attendees;

/// <summary>
/// The SQL expressions for an <see cref="AttendeeFilter"/>. The query must alias <c>tally_attendee</c> as <c>a</c>, and
/// pass <see cref="Parameters"/>.
/// </summary>
/// <remarks>These conditions define the figures that docs/reference/check-in.md explains.</remarks>
internal sealed class AttendeeFilterSql
{
    /// <summary>The condition that the ticket is neither revoked nor blocked. Only such a ticket is expected.</summary>
    public const string IsValid = "(NOT a.revoked AND NOT a.blocked)";

    /// <summary><see cref="IsExpected"/> without a zone or day, which does not depend on the rules.</summary>
    public static readonly string IsExpectedAtEvent = $"""
        (a.first_entry IS NOT NULL OR ({IsValid} AND (
          NOT EXISTS (SELECT 1 FROM tally_session s WHERE s.campaign = @campaign)
          OR NOT {ExpectationSql.CoversNone("a.certificate")})))
        """;

    /// <summary>Selects a campaign's certificates without reading those of sessions before <c>@since</c>.</summary>
    /// <remarks>The outer query must not name the campaign, or SQLite reads all of its attendees.</remarks>
    public const string SelectTicketsSince =
        "SELECT certificate FROM tally_certificate WHERE campaign = @campaign AND signed_until > @since";

    /// <summary>Selects a campaign's certificates that have no session, without reading the others.</summary>
    public static readonly string SelectTicketsWithoutSession =
        $"SELECT o.certificate FROM tally_certificate o WHERE o.campaign = @campaign AND {TicketSql.HasNoSession("o")}";

    /// <summary>Stands for every ticket type that the rules do not restrict or allow by name, and for none.</summary>
    private const string OtherTypes = "";

    private readonly AttendeeFilter _filter;
    private readonly SessionSelection? _sessions;
    private readonly string _isCandidate;
    private readonly string _isEntitled;
    private readonly string _isSelected;

    /// <summary>The condition that the attendee should have come by now.</summary>
    private readonly string _isOverdue;

    /// <summary>The condition that a row <c>e</c> of <c>tally_entry</c> is in the zone and on the day.</summary>
    private readonly string _entryCondition;

    /// <summary>The condition that the attendee has left the group of the head counts, or null if it is moot.</summary>
    private readonly string? _hasLeftGroup;

    /// <param name="sessions">
    /// Required for a day or a session of an event with sessions. <see cref="CreateAsync"/> reads it.
    /// </param>
    public AttendeeFilterSql(Tables tables, string campaign, AttendeeFilter filter, SessionSelection? sessions = null)
    {
        _filter = filter;
        _sessions = sessions;
        Parameters = new(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["now"] = ColumnTypes.ToTicks(filter.Now),
            ["lapsed"] = ColumnTypes.ToTicks(filter.Now - Passage.LateExitPeriod),
            ["zone"] = filter.ZoneId ?? "",
            ["type"] = filter.Type ?? "",
        };
        if (filter.ZoneId is null && filter.Rules.Zones.Any(zone => zone.HeadCount))
        {
            _hasLeftGroup = GroupSql.CreateHasLeftCondition(tables, filter.Rules, Parameters);
        }

        _entryCondition = CreateEntryCondition(tables);
        _isEntitled = CreateEntitlementCondition(tables, "whole", filter.GetPeriod);
        IsAwaited = HasZoneOrDay ? $"({IsValid} AND {_isEntitled})" : IsValid;
        _isOverdue = $"({IsValid} AND {CreateEntitlementCondition(tables, "elapsed", filter.GetElapsedPeriod)})";
        _isCandidate = "a.campaign = @campaign";
        _isSelected = filter.Selection is { } selection
            ? ReadinessStore.CreateCondition(tables, selection, Parameters)
            : "1 = 1";
        if (filter.Pass is not null)
        {
            _isSelected += $" AND {CreatePassCondition()}";
        }

        if (filter.Rules.Event.HasSessions)
        {
            SessionId = "a.session_id";
            var selected = "s.campaign = @campaign";
            var mayEnter = _isEntitled;
            if (sessions is not null)
            {
                Parameters["sessions"] = ColumnTypes.ToJson(sessions.Sessions.Select(due => new { wanted = due.Id }));
                var ids = SelectIds(tables, "@sessions");
                var isOwn = $"a.session_id IN ({ids})";
                selected = $"s.id IN ({ids})";
                mayEnter = CreateEntitlementCondition(tables, "held", _ => sessions.Span);
                IsAwaited = BySession(
                    $"{IsAwaited} AND {isOwn}",
                    $"{mayEnter} AND {ExpectationSql.CoversAny("a.certificate", selected)}"
                );
                _isEntitled = $"({_isEntitled} AND (a.session_id IS NULL OR {isOwn}))";
                _isOverdue = $"{_isOverdue} AND {isOwn}";
                _isCandidate = sessions.HasOtherTickets ? CreateCandidateCondition(tables, ids) : _isCandidate;
                SessionId = CreateShownSession(isOwn);
            }
            else
            {
                IsAwaited = BySession(IsAwaited, $"{IsAwaited} AND NOT {ExpectationSql.CoversNone("a.certificate")}");
            }

            Parameters["endedValidity"] = ColumnTypes.ToTicks(filter.EndedValidity);
            _isOverdue = BySession(
                $"{_isOverdue} AND a.valid_until <= @endedValidity",
                $"{mayEnter} AND {ExpectationSql.CoversAny("a.certificate", $"{selected} AND s.ends_at <= @now")}"
            );
        }

        if (CreateIsOnRecordCondition(campaign) is { } isOnRecord)
        {
            IsAwaited = $"({IsAwaited} AND {isOnRecord})";
            _isEntitled = $"({_isEntitled} AND {isOnRecord})";
            _isOverdue = $"({_isOverdue} AND {isOnRecord})";
        }

        if (filter.SessionId is { } sessionId)
        {
            Parameters["sessionId"] = sessionId;
            _isSelected += sessions is { HasOtherTickets: true }
                ? $" AND (a.session_id = @sessionId OR {IsExpected})"
                : " AND a.session_id = @sessionId";
        }
    }

    public Dictionary<string, object> Parameters { get; }

    /// <summary>The condition for the whole filter.</summary>
    public string Where => $"{CampaignAndType} AND {StatusCondition}";

    /// <summary><see cref="Where"/> in a form that can use the partial index <c>tally_attendee_export</c>.</summary>
    public string ExportWhere =>
        _filter.Status is AttendeeStatuses.Came or AttendeeStatuses.Left
            ? $"{Where} AND a.first_entry IS NOT NULL"
            : Where;

    public string CampaignAndType => $"{_isCandidate} {GetTypeCondition("a")} AND {_isSelected}";

    public string Status =>
        $"""
            CASE WHEN {IsInside} THEN '{AttendeeStatuses.Inside}' WHEN a.revoked THEN '{AttendeeStatuses.Revoked}'
              WHEN {HasEntered} THEN '{AttendeeStatuses.Left}' WHEN a.blocked THEN '{AttendeeStatuses.Blocked}'
              ELSE '{AttendeeStatuses.Expected}' END
            """;

    /// <summary>One of <see cref="PresenceStates"/>, or null if the attendee has not entered.</summary>
    public string Presence =>
        $"""
            CASE WHEN NOT {HasEntered} THEN NULL WHEN {IsInside} THEN '{PresenceStates.Present}'
              WHEN {HasStayEndingAfter("@lapsed")} THEN '{PresenceStates.NotCheckedOut}'
              WHEN {HasStayEndingAfter("0")} THEN '{PresenceStates.NoExitRecorded}'
              ELSE '{PresenceStates.CheckedOut}' END
            """;

    public string FirstEntry => NarrowsEntries ? SelectFromFirstEntry("time") : "a.first_entry";

    /// <summary>The ticket's session or, if it has left the filter's day or session, that of its visit.</summary>
    /// <remarks>The lists' covering indexes lack the column, so it is read only if it can have a value.</remarks>
    public string SessionId { get; } = "NULL";

    public string Gate => NarrowsEntries ? SelectFromFirstEntry("gate") : "a.gate";

    /// <summary>The condition that the attendee is expected in the zone, on the day or at the session.</summary>
    /// <remarks>In an event with sessions, <see cref="Expectation"/> decides for a ticket without one.</remarks>
    public string IsAwaited { get; }

    /// <summary>The condition that the attendee has arrived, or is awaited.</summary>
    /// <remarks>
    /// The cheaper test comes first. With sessions, <see cref="IsAwaited"/> reads a column that the covering indexes lack.
    /// </remarks>
    public string IsExpected => NarrowsEntries ? $"({IsAwaited} OR {HasEntered})" : $"({HasEntered} OR {IsAwaited})";

    /// <summary>The condition that the attendee was expected but has not entered, and any session is over.</summary>
    public string IsNoShow => $"(NOT {HasEntered} AND {_isOverdue})";

    /// <summary>The condition that the attendee checked in to the zone, on the day or for the session.</summary>
    public string HasEntered =>
        NarrowsEntries
            ? $"(a.first_entry IS NOT NULL AND EXISTS (SELECT 1 {FromEntries}))"
            : "(a.first_entry IS NOT NULL)";

    /// <summary>
    /// A query for the first entry (<c>arrival</c>) of each attendee who came. It ignores the status.
    /// </summary>
    public string SelectArrivals =>
        (_filter.SessionId, HasZoneOrDay) switch
        {
            // CASE keeps the query planner on the session's index, and off that of all arrivals.
            (not null, _) => $"""
                SELECT {FirstEntry} AS arrival FROM tally_attendee a
                WHERE {CampaignAndType} AND CASE WHEN {HasEntered} THEN 1 ELSE 0 END = 1
                """,
            (null, true) => $"""
                SELECT min(e.time) AS arrival FROM tally_entry e
                WHERE e.campaign = @campaign {GetTypeCondition("e")} AND ({_entryCondition}) GROUP BY e.certificate
                """,
            _ => $"SELECT first_entry AS arrival FROM tally_attendee a WHERE {CampaignAndType} AND {HasEntered}",
        };

    public bool HasZoneOrDay => _filter.ZoneId is not null || _filter.Day is not null;

    private bool NarrowsEntries => HasZoneOrDay || _sessions is not null;

    private string FromEntries => $"FROM tally_entry e WHERE e.certificate = a.certificate AND ({_entryCondition})";

    /// <summary>The condition that the attendee is inside the zone now, even if the ticket is revoked.</summary>
    public string IsInside => HasStayEndingAfter("@now");

    /// <summary>The condition that the attendee is present or not checked out.</summary>
    public string AwaitsExit => HasStayEndingAfter("@lapsed");

    public string IsNotCheckedOut => $"({AwaitsExit} AND NOT {IsInside})";

    /// <remarks>
    /// The conditions with <c>CASE</c> keep the query planner from using an index on <c>first_entry</c>. Only the
    /// indexes <c>tally_attendee_name</c> and <c>tally_attendee_surname</c> have all the columns that a search reads.
    /// </remarks>
    private string StatusCondition =>
        (_filter.Status, HasZoneOrDay) switch
        {
            (AttendeeStatuses.All, false) => "1 = 1",
            (AttendeeStatuses.All, true) => $"((NOT a.revoked AND {_isEntitled}) OR {HasEntered})",
            (AttendeeStatuses.Blocked, false) => $"{Status} = '{AttendeeStatuses.Blocked}'",
            (AttendeeStatuses.Blocked, true) => $"{Status} = '{AttendeeStatuses.Blocked}' AND {_isEntitled}",
            (AttendeeStatuses.Came, _) => $"CASE WHEN {HasEntered} THEN 1 ELSE 0 END = 1",
            (AttendeeStatuses.Inside, _) => IsInside,
            (AttendeeStatuses.Left, _) => $"{Status} = '{AttendeeStatuses.Left}'",
            (PresenceStates.NotCheckedOut, _) => IsNotCheckedOut,
            (PresenceStates.NoExitRecorded or PresenceStates.CheckedOut, _) =>
                $"NOT a.revoked AND {Presence} = '{_filter.Status}'",
            (AttendeeStatuses.Revoked, false) => "a.revoked",
            (AttendeeStatuses.Revoked, true) => $"a.revoked AND {HasEntered}",
            (AttendeeStatuses.Expected, false) => $"{Status} = '{AttendeeStatuses.Expected}' AND {IsAwaited}",
            (AttendeeStatuses.Expected, true) => $"{IsValid} AND {IsAwaited} AND NOT {HasEntered}",
            (AttendeeStatuses.NoShow, _) => IsNoShow,
            _ => throw new InvalidOperationException($"The status filter {_filter.Status} does not exist."),
        };

    /// <summary>Returns a query for the columns <c>expected</c>, <c>came</c> and <c>no_shows</c>.</summary>
    /// <param name="byType">Whether to return a row for each <c>ticket_type</c> that has expected attendees.</param>
    /// <remarks>
    /// It ignores the status. The LIMIT keeps the subquery from being merged, which would evaluate its conditions for
    /// each count.
    /// </remarks>
    public string SelectCounts(bool byType) =>
        $"""
            SELECT {(byType ? "ticket_type," : "")} count(state) AS expected,
              count(*) FILTER (WHERE state = 'came') AS came, count(*) FILTER (WHERE state = 'overdue') AS no_shows
            FROM (
              SELECT a.ticket_type, CASE WHEN {HasEntered} THEN 'came'
                WHEN {IsAwaited} THEN CASE WHEN {_isOverdue} THEN 'overdue' ELSE 'awaited' END END AS state
              FROM tally_attendee a WHERE {CampaignAndType} LIMIT {int.MaxValue}) AS attendees
            {(byType ? "GROUP BY ticket_type HAVING count(state) > 0" : "")}
            """;

    public static async Task<AttendeeFilterSql> CreateAsync(
        Tables tables,
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    ) => new(tables, campaign, filter, await SessionSelection.ReadAsync(tables, campaign, filter, cancellationToken));

    private static string BySession(string withSession, string withoutSession) =>
        $"(CASE WHEN a.session_id IS NULL THEN {withoutSession} ELSE {withSession} END)";

    private static string SelectIds(Tables tables, string parameter) =>
        $"SELECT wanted FROM {tables.JsonRowsSql(parameter, "wanted uuid")}";

    /// <remarks>The lists' covering indexes lack the session, so it is read only if there can be one.</remarks>
    private string CreatePassCondition()
    {
        var details = _filter.Rules.Event;
        var expiry = new PassExpirySql(_filter.Rules, "a.ticket_type", "a.valid_until", Parameters);
        var condition =
            _filter.Pass == PassFilters.Expired
                ? expiry.HasExpired(_filter.Now)
                : expiry.ExpiresSoon(_filter.Now, EventDays.GetDate(_filter.Now, details));
        return $"NOT a.revoked AND {condition} {(details.HasSessions ? "AND a.session_id IS NULL" : "")}";
    }

    private string CreateShownSession(string isOwn)
    {
        if (_filter.SessionId is not null)
        {
            return BySession("@sessionId", "NULL");
        }

        Parameters["noSession"] = Guid.Empty;
        var visited = $"nullif({SelectFromFirstEntry("session_id")}, @noSession)";
        return $"CASE WHEN {isOwn} THEN a.session_id ELSE coalesce({visited}, a.session_id) END";
    }

    /// <summary>Returns the condition that the last passage is an entry whose stay ends after a time.</summary>
    private string HasStayEndingAfter(string time)
    {
        var condition = $"a.inside_until > {time}";
        if (_filter.ZoneId is not null)
        {
            condition +=
                " AND EXISTS (SELECT 1 FROM tally_stay s"
                + $" WHERE s.certificate = a.certificate AND s.zone = @zone AND s.inside_until > {time})";
        }

        if (_hasLeftGroup is not null)
        {
            // No one checks out of a head count, so its stay must not outlast the exit that ends the visit.
            condition += $" AND NOT {_hasLeftGroup}";
        }

        return _filter.Day is null && _sessions is not { HasOtherTickets: true }
            ? $"({condition})"
            : $"({condition} AND {HasEntered})";
    }

    /// <summary>
    /// Creates the condition that retention cannot have deleted the attendee's entry on the day or at the session.
    /// Returns null if the filter has neither.
    /// </summary>
    /// <remarks>Retention keeps a ticket's first entry, so one that has none is known to have been absent.</remarks>
    private string? CreateIsOnRecordCondition(string campaign)
    {
        var day = _filter.Day;
        if (day is null && _sessions is { Sessions: [var session] })
        {
            day = EventDays.GetDate(session.Start, _filter.Rules.Event);
        }

        if (day is null)
        {
            return null;
        }

        Parameters["rowsGap"] = TallyTotals.GetRowsGap(campaign);
        Parameters["dayNumber"] = day.Value.DayNumber;
        var hasOneDate = _filter.Rules.Event.HasSessions ? "OR a.session_id IS NOT NULL" : "";
        return $"""
            (NOT EXISTS (SELECT 1 FROM data_gap WHERE subject = @rowsGap AND last_day >= @dayNumber)
              OR a.first_entry IS NULL {hasOneDate})
            """;
    }

    private string GetTypeCondition(string row) => _filter.Type is null ? "" : $"AND {row}.ticket_type = @type";

    /// <summary>
    /// Creates the condition by which the database finds the attendees of some sessions. It skips the tickets of other
    /// sessions, unless they came that day or for that session.
    /// </summary>
    private string CreateCandidateCondition(Tables tables, string sessionIds)
    {
        var entered = $"UNION ALL {SelectIds(tables, "@irregularTickets")}";
        if (_filter.Day is not null)
        {
            var periods = _filter.Zones.Select(GetEntryPeriod).ToList();
            Parameters["since"] = ColumnTypes.ToTicks(periods.Min(period => period.From));
            Parameters["dayEnd"] = ColumnTypes.ToTicks(periods.Max(period => period.Until));
            var zones = string.Join(", ", periods.Select((_, index) => $"@zone{index}"));
            entered = $"""
                UNION ALL SELECT certificate FROM tally_entry
                WHERE campaign = @campaign AND zone IN ({zones}) AND time >= @since AND time < @dayEnd
                """;
        }

        return $"""
            a.certificate IN (
              SELECT certificate FROM tally_certificate WHERE session_id IN ({sessionIds})
              UNION ALL {SelectTicketsWithoutSession} {entered})
            """;
    }

    /// <summary>Returns when an entry to a zone counts. For a session, that also depends on the ticket.</summary>
    private TimeWindow GetEntryPeriod(Zone zone)
    {
        var period = _filter.GetPeriod(zone);
        return new(_sessions?.DayFrom ?? period.From, _sessions?.DayUntil ?? period.Until);
    }

    private string SelectFromFirstEntry(string column) =>
        $"(SELECT e.{column} {FromEntries} ORDER BY e.time, e.event_id LIMIT 1)";

    /// <summary>Creates one alternative for each zone, because each zone has its own end of the day.</summary>
    private string CreateEntryCondition(Tables tables)
    {
        var alternatives = new List<string>();
        foreach (var (index, zone) in _filter.Zones.Index())
        {
            var period = GetEntryPeriod(zone);
            Parameters[$"zone{index}"] = zone.Id;
            Parameters[$"from{index}"] = ColumnTypes.ToTicks(period.From);
            Parameters[$"until{index}"] = ColumnTypes.ToTicks(period.Until);
            alternatives.Add($"(e.zone = @zone{index} AND e.time >= @from{index} AND e.time < @until{index})");
        }

        var condition = string.Join(" OR ", alternatives);
        var isOwn = "a.session_id = @sessionId";
        if (_sessions is { Sessions: [var session] } && _filter.Day is null)
        {
            var own = AttendanceRules.GetOwnPeriod(_filter.Rules, session);
            Parameters["ownFrom"] = ColumnTypes.ToTicks(own.From);
            Parameters["ownUntil"] = ColumnTypes.ToTicks(own.Until);
            isOwn += " AND e.time >= @ownFrom AND e.time < @ownUntil";
        }

        if (_sessions?.OtherEntries is { } others)
        {
            return $"({condition}) AND {CreateSessionEntryCondition(tables, others, isOwn)}";
        }

        return _sessions is not null && _filter.SessionId is not null ? $"({condition}) AND {isOwn}" : condition;
    }

    /// <summary>Creates the condition that an entry of any ticket counts for the filter's session.</summary>
    private string CreateSessionEntryCondition(Tables tables, SessionEntries others, string isOwn)
    {
        Parameters["irregularEntries"] = ColumnTypes.ToJson(
            others.Irregular.Select(entry => new { wanted = entry.EventId })
        );
        Parameters["irregularTickets"] = ColumnTypes.ToJson(
            others.Irregular.Select(entry => new { wanted = entry.Certificate })
        );
        List<string> windows = ["1 = 0"];
        foreach (var (index, window) in others.Windows.Index())
        {
            Parameters[$"othersFrom{index}"] = ColumnTypes.ToTicks(window.From);
            Parameters[$"othersUntil{index}"] = ColumnTypes.ToTicks(window.Until);
            windows.Add($"(e.time >= @othersFrom{index} AND e.time < @othersUntil{index})");
        }

        return $"""
            CASE WHEN e.is_irregular THEN e.event_id IN ({SelectIds(tables, "@irregularEntries")})
              WHEN a.session_id IS NULL THEN {string.Join(" OR ", windows)} ELSE {isOwn} END
            """;
    }

    /// <param name="name">The prefix of the condition's parameters.</param>
    private string CreateEntitlementCondition(Tables tables, string name, Func<Zone, TimeWindow> getPeriod)
    {
        var limited = _filter
            .Zones.Where(zone =>
                (_filter.Day is not null || _sessions?.OtherEntries is not null)
                && AllowanceSql.IsLimited(_filter.Rules, zone)
            )
            .ToList();
        var others = _filter.Zones.Except(limited).ToList();
        List<string> alternatives =
            others.Count == 0 && limited.Count > 0 ? [] : [CreateWindowCondition(tables, name, others, getPeriod)];
        foreach (var (index, zone) in limited.Index())
        {
            var isOpen = CreateWindowCondition(tables, $"{name}{index}", [zone], getPeriod);
            alternatives.Add($"({isOpen} AND {CreateEntriesLeftCondition($"limited{index}", zone)})");
        }

        return $"({string.Join(" OR ", alternatives)})";
    }

    /// <summary>Creates the condition that earlier days have not used up the ticket's entries to a zone.</summary>
    private string CreateEntriesLeftCondition(string name, Zone zone)
    {
        Parameters[$"{name}Zone"] = zone.Id;
        Parameters[$"{name}From"] = ColumnTypes.ToTicks(_sessions?.OtherEntries?.From ?? GetEntryPeriod(zone).From);
        return $"""
            (a.first_entry IS NULL OR a.first_entry >= @{name}From OR (
              SELECT count(*) FROM tally_entry used
              WHERE used.certificate = a.certificate AND used.zone = @{name}Zone AND used.time < @{name}From
            ) < {AllowanceSql.Create(_filter.Rules, zone, Parameters)})
            """;
    }

    /// <summary>Creates the condition that one of the zones accepts the ticket at some time in its period.</summary>
    public string CreateWindowCondition(Tables tables, string name, List<Zone> zones, Func<Zone, TimeWindow> getPeriod)
    {
        var rules = _filter.Rules;
        var namedTypes = rules
            .Types.Where(type => type.Windows is not null)
            .Select(type => type.Id)
            .Union(_filter.Zones.SelectMany(zone => zone.Types ?? []), StringComparer.Ordinal)
            .ToList();
        var windowsByType = namedTypes
            .Append(OtherTypes)
            .ToDictionary(type => type, GetWindows, StringComparer.Ordinal);
        if (windowsByType[OtherTypes] is [var shared] && windowsByType.Values.All(all => all.SequenceEqual([shared])))
        {
            Parameters[$"{name}Opens"] = ColumnTypes.ToTicks(shared.From);
            Parameters[$"{name}Closes"] = ColumnTypes.ToTicks(shared.Until);
            return $"(@{name}Opens < a.valid_until AND a.valid_from < @{name}Closes)";
        }

        Parameters["named"] = ColumnTypes.ToJson(namedTypes);
        Parameters[$"{name}Windows"] = ColumnTypes.ToJson(
            windowsByType.SelectMany(
                pair => pair.Value,
                (pair, window) =>
                    new
                    {
                        TicketType = pair.Key,
                        Opens = ColumnTypes.ToTicks(window.From),
                        Closes = ColumnTypes.ToTicks(window.Until),
                    }
            )
        );

        // MATERIALIZED makes the database parse the JSON once, instead of once for each attendee.
        return $"""
            EXISTS (
              WITH allowed AS MATERIALIZED (
                SELECT * FROM {tables.JsonRowsSql($"@{name}Windows", "ticket_type text, opens bigint, closes bigint")})
              SELECT 1 FROM allowed WHERE allowed.opens < a.valid_until AND a.valid_from < allowed.closes
                AND allowed.ticket_type = CASE WHEN a.ticket_type IN {tables.JsonValuesSql("@named")}
                  THEN a.ticket_type ELSE '{OtherTypes}' END)
            """;

        List<TimeWindow> GetWindows(string type) =>
            Entitlements.Merge(zones.SelectMany(zone => Entitlements.GetWindows(rules, zone, type, getPeriod(zone))));
    }
}
