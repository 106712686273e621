namespace Actors.Tallying.Attendees;

/// <summary>
/// The SQL expressions for an <see cref="AttendeeFilter"/>. The query must alias <c>tally_attendee</c> as <c>a</c>, and
/// pass <see cref="Parameters"/>.
/// </summary>
/// <remarks>These conditions define the figures that docs/how-to/tallying.md explains.</remarks>
internal sealed class AttendeeFilterSql
{
    /// <summary>The condition that the ticket is neither revoked nor blocked. Only such a ticket is expected.</summary>
    public const string IsValid = "(NOT a.revoked AND NOT a.blocked)";

    /// <summary><see cref="IsExpected"/> without a zone or day, which does not depend on the rules.</summary>
    public const string IsExpectedAtEvent = $"({IsValid} OR a.first_entry IS NOT NULL)";

    /// <summary>Selects a campaign's certificates without reading those of sessions before <c>@since</c>.</summary>
    /// <remarks>The outer query must not name the campaign, or SQLite reads all of its attendees.</remarks>
    public const string SelectTicketsSince =
        "SELECT certificate FROM tally_certificate WHERE campaign = @campaign AND signed_until > @since";

    /// <summary>Stands for every ticket type that the rules do not restrict or allow by name, and for none.</summary>
    private const string OtherTypes = "";

    private readonly AttendeeFilter _filter;
    private readonly string _isCandidate;
    private readonly string _isEntitled;
    private readonly string _isSelected;
    private readonly string _wasEntitled;

    /// <summary>The condition that a row <c>e</c> of <c>tally_entry</c> is in the zone and on the day.</summary>
    private readonly string _entryCondition;

    /// <summary>The condition that a stay of an earlier day reaches into the day, or null if none can.</summary>
    private readonly string? _staysOvernight;

    /// <summary>The condition that the attendee has left the group of the head counts, or null if it is moot.</summary>
    private readonly string? _hasLeftGroup;

    public AttendeeFilterSql(Tables tables, string campaign, AttendeeFilter filter)
    {
        _filter = filter;
        Parameters = new(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["now"] = ColumnTypes.ToTicks(filter.Now),
            ["lapsed"] = ColumnTypes.ToTicks(filter.Now - Passage.LateExitPeriod),
            ["zone"] = filter.ZoneId ?? "",
            ["type"] = filter.Type ?? "",
        };
        _isEntitled = CreateEntitlementCondition(tables, "whole", filter.GetPeriod);
        _wasEntitled = CreateEntitlementCondition(tables, "elapsed", filter.GetElapsedPeriod);
        if (filter.Rules.Event.HasSessions)
        {
            Parameters["endedValidity"] = ColumnTypes.ToTicks(filter.EndedValidity);
            _wasEntitled += " AND (a.valid_until <= @endedValidity OR a.session_id IS NULL)";
        }

        if (filter.ZoneId is null && filter.Rules.Zones.Any(zone => zone.HeadCount))
        {
            _hasLeftGroup = GroupSql.CreateHasLeftCondition(tables, filter.Rules, Parameters);
        }

        _entryCondition = CreateEntryCondition();
        _staysOvernight = CreateOvernightCondition();
        if (_staysOvernight is not null)
        {
            _wasEntitled += $" AND NOT {_staysOvernight}";
        }

        _isCandidate = CreateCandidateCondition();
        _isSelected = filter.Selection is { } selection
            ? ReadinessStore.CreateCondition(tables, selection, Parameters)
            : "1 = 1";
        if (filter.SessionId is { } sessionId)
        {
            Parameters["sessionId"] = sessionId;
            _isSelected += " AND a.session_id = @sessionId";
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

    /// <summary>The lists' covering indexes lack this column, so it is read only if it can have a value.</summary>
    public string SessionId => _filter.Rules.Event.HasSessions ? "a.session_id" : "NULL";

    public string Gate => NarrowsEntries ? SelectFromFirstEntry("gate") : "a.gate";

    /// <summary>The condition that the attendee may enter the zone on the day.</summary>
    public string IsEntitled => $"({IsValid} AND {_isEntitled})";

    /// <summary>The condition that the attendee has arrived, or has a valid ticket for the zone and day.</summary>
    public string IsExpected => $"({(HasZoneOrDay ? IsEntitled : IsValid)} OR {HasEntered})";

    /// <summary>The condition that the attendee could have entered but has not, and any session is over.</summary>
    public string IsNoShow => $"({IsValid} AND NOT {HasEntered} AND {_wasEntitled})";

    /// <summary>The condition that the attendee checked in to the zone on the day.</summary>
    /// <remarks>Today's figures also count those who slept over. In reports, an entry belongs to its own day.</remarks>
    public string HasEntered =>
        (NarrowsEntries, _staysOvernight) switch
        {
            (false, _) => "(a.first_entry IS NOT NULL)",
            (true, not null) when _filter.IsToday =>
                $"(a.first_entry IS NOT NULL AND (EXISTS (SELECT 1 {FromEntries}) OR {_staysOvernight}))",
            _ => $"(a.first_entry IS NOT NULL AND EXISTS (SELECT 1 {FromEntries}))",
        };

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

    private bool NarrowsEntries => HasZoneOrDay || _filter.EntriesFrom is not null;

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
            (AttendeeStatuses.Expected, false) => $"{Status} = '{AttendeeStatuses.Expected}'",
            (AttendeeStatuses.Expected, true) => $"{IsEntitled} AND NOT {HasEntered}",
            (AttendeeStatuses.NoShow, _) => IsNoShow,
            _ => throw new InvalidOperationException($"The status filter {_filter.Status} does not exist."),
        };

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

        return _filter.Day is null ? $"({condition})" : $"({condition} AND {HasEntered})";
    }

    private string GetTypeCondition(string row) => _filter.Type is null ? "" : $"AND {row}.ticket_type = @type";

    /// <summary>
    /// Creates the condition by which the database finds the campaign's attendees. For one day of a series, it skips
    /// the tickets of earlier sessions, unless they were let in that day.
    /// </summary>
    private string CreateCandidateCondition()
    {
        if (_filter is not { Rules.Event.HasSessions: true, Day: not null, SessionId: null })
        {
            return "a.campaign = @campaign";
        }

        var periods = _filter.Zones.Select(_filter.GetPeriod).ToList();
        Parameters["since"] = ColumnTypes.ToTicks(periods.Min(period => period.From));
        Parameters["dayEnd"] = ColumnTypes.ToTicks(periods.Max(period => period.Until));
        var zones = string.Join(", ", periods.Select((_, index) => $"@zone{index}"));
        return $"""
            a.certificate IN (
              {SelectTicketsSince} AND coalesce(validity_start, 0) < @dayEnd
              UNION ALL SELECT certificate FROM tally_entry
              WHERE campaign = @campaign AND zone IN ({zones}) AND time >= @since AND time < @dayEnd)
            """;
    }

    /// <summary>Such a stay is that of a session that goes on into the day, with its own ticket or one for all dates.</summary>
    private string? CreateOvernightCondition()
    {
        if (_filter is not { Rules.Event.HasSessions: true, Day: not null })
        {
            return null;
        }

        var dayStart = _filter.Zones.Max(zone => _filter.GetPeriod(zone).From);
        Parameters["dayStart"] = ColumnTypes.ToTicks(dayStart);
        Parameters["overnight"] = ColumnTypes.ToTicks(dayStart.AddMinutes(EventSession.MinMarginMinutes));
        Parameters["never"] = ColumnTypes.ToTicks(Entitlements.Always.Until);
        var isInZone = _filter.ZoneId is null ? "" : "AND e.zone = @zone";
        var goesOn = "(a.session_id IS NOT NULL AND e.time >= a.valid_from AND a.valid_until > @overnight)";
        if (_filter.IsToday)
        {
            goesOn += """
                 OR EXISTS (SELECT 1 FROM tally_stay s WHERE s.certificate = e.certificate AND s.zone = e.zone
                  AND s.inside_until > @overnight AND s.inside_until < @never)
                """;
        }

        return $"""
            EXISTS (SELECT 1 FROM tally_entry e
              WHERE e.certificate = a.certificate {isInZone} AND e.time < @dayStart AND ({goesOn}))
            """;
    }

    private string SelectFromFirstEntry(string column) =>
        $"(SELECT e.{column} {FromEntries} ORDER BY e.time, e.event_id LIMIT 1)";

    /// <summary>Creates one alternative for each zone, because each zone has its own end of the day.</summary>
    private string CreateEntryCondition()
    {
        var alternatives = new List<string>();
        foreach (var (index, zone) in _filter.Zones.Index())
        {
            var period = _filter.GetPeriod(zone);
            if (_filter is { Day: null, EntriesFrom: { } from })
            {
                period = period with { From = from };
            }

            Parameters[$"zone{index}"] = zone.Id;
            Parameters[$"from{index}"] = ColumnTypes.ToTicks(period.From);
            Parameters[$"until{index}"] = ColumnTypes.ToTicks(period.Until);
            alternatives.Add($"(e.zone = @zone{index} AND e.time >= @from{index} AND e.time < @until{index})");
        }

        return string.Join(" OR ", alternatives);
    }

    /// <param name="name">The prefix of the condition's parameters.</param>
    private string CreateEntitlementCondition(Tables tables, string name, Func<Zone, TimeWindow> getPeriod)
    {
        var limited = _filter
            .Zones.Where(zone => _filter.Day is not null && AllowanceSql.IsLimited(_filter.Rules, zone))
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
        Parameters[$"{name}From"] = ColumnTypes.ToTicks(_filter.GetPeriod(zone).From);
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
