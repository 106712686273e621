namespace Actors.Tallying.Attendees;

/// <summary>The SQL for a <see cref="RollFilter"/>. The query must alias <c>tally_attendee</c> as <c>a</c>.</summary>
/// <remarks>
/// Scanners have the same rule in <c>web/src/tallying/admission/roll.ts</c>. Both run
/// <c>tests/admission/roll-cases.json</c>.
/// </remarks>
internal sealed class RollSql
{
    /// <summary>A head count lists those who must be looked for first, and those who are away last.</summary>
    private static readonly string[] s_headCountOrder =
    [
        RollStates.Missing,
        RollStates.NotCheckedOut,
        RollStates.Present,
        RollStates.Away,
    ];

    /// <summary>The stay of an expired session ticket ends that night. A day can have 25 hours.</summary>
    private static readonly TimeSpan s_longestLateStay = TimeSpan.FromHours(25);

    public RollSql(Tables tables, string campaign, RollFilter roll)
    {
        Attendees = new(tables, campaign, new(roll.Rules, roll.Now, ZoneId: roll.Zone.Id, Type: roll.Type));

        // An attendee is still missing after the doors have closed.
        var alwaysOpen = roll.Zone with { Windows = null };
        var isInPeriod = Attendees.CreateWindowCondition(tables, "due", [alwaysOpen], _ => roll.Period);
        var isDue = $"{AttendeeFilterSql.IsValid} AND {isInPeriod}";
        if (AllowanceSql.IsLimited(roll.Rules, roll.Zone))
        {
            isDue += $" AND NOT {CreateUsedUpCondition(roll)}";
        }

        IsCandidate = "a.campaign = @campaign";
        if (roll.Rules.Event.HasSessions)
        {
            var lapsed = roll.Now - Passage.LateExitPeriod;
            Attendees.Parameters["due"] = ColumnTypes.ToJson(roll.Sessions.Select(due => new { wanted = due.Id }));
            Attendees.Parameters["since"] = ColumnTypes.ToTicks(roll.ChosenPeriod?.From ?? lapsed);
            Attendees.Parameters["recently"] = ColumnTypes.ToTicks(lapsed - s_longestLateStay);
            var dueSessions = $"SELECT wanted FROM {tables.JsonRowsSql("@due", "wanted uuid")}";
            var span = SessionSelection.GetSpan(roll.Sessions);
            var mayEnter = Attendees.CreateWindowCondition(tables, "held", [alwaysOpen], _ => span);
            var covers = ExpectationSql.CoversAny("a.certificate", $"s.id IN ({dueSessions})");
            isDue +=
                $" AND (a.session_id IN ({dueSessions}) OR (a.session_id IS NULL AND {mayEnter} AND {covers})) IS TRUE";
            IsCandidate = CreateCandidateInSeriesCondition(roll);
        }

        var isListed = roll.ChosenPeriod is null ? $"(({isDue}) OR {Attendees.AwaitsExit})" : isDue;
        State = $"""
            CASE WHEN {Attendees.IsInside} THEN '{RollStates.Present}'
              WHEN {Attendees.AwaitsExit} THEN '{RollStates.NotCheckedOut}' ELSE '{RollStates.Missing}' END
            """;
        if (roll.IsHeadCount)
        {
            State = CreateHeadCountState(tables, roll, isDue);
            isListed = $"{State} IS NOT NULL";
            var ranks = s_headCountOrder.Select((state, rank) => $"WHEN '{state}' THEN {rank}");
            SurnameOrder = $"CASE {State} {string.Join(' ', ranks)} END, {SurnameOrder}";
        }

        Attendees.Parameters["state"] = roll.State ?? "";
        var hasState = roll switch
        {
            { State: null } => "1 = 1",
            { State: RollStates.Present, IsForEvacuation: true, IsHeadCount: false } => Attendees.AwaitsExit,
            { State: RollStates.Present, IsHeadCount: false } => Attendees.IsInside,
            _ => $"{State} = @state",
        };
        var hasType = roll.Type switch
        {
            null => "1 = 1",
            RollFilter.NoType => "a.ticket_type IS NULL",
            _ => "a.ticket_type = @type",
        };
        Where = $"{IsCandidate} AND {hasType} AND {isListed} AND {hasState}";
    }

    /// <summary>The expressions for an attendee in the roll's zone, and the parameters of the query.</summary>
    public AttendeeFilterSql Attendees { get; }

    /// <summary>The condition that the attendee can be on the roll, by which the database finds the rows.</summary>
    public string IsCandidate { get; }

    public string Where { get; }

    /// <summary>The attendee's part of the roll, as one of <see cref="RollStates"/>.</summary>
    public string State { get; }

    public string SurnameOrder { get; } = "a.surname_key";

    /// <summary>Creates the condition that a ticket without a session was used up before the roll's day.</summary>
    private string CreateUsedUpCondition(RollFilter roll)
    {
        var day = ZoneDays.GetDay(roll.Rules, roll.Zone, roll.Period.From);
        Attendees.Parameters["rollDay"] = ColumnTypes.ToTicks(ZoneDays.GetPeriod(roll.Rules, roll.Zone, day).From);
        return $"""
            ({Attendees.SessionId} IS NULL AND a.first_entry IS NOT NULL AND a.first_entry < @rollDay AND coalesce((
              SELECT CASE WHEN max(used.time) < @rollDay THEN count(*) END FROM tally_entry used
              WHERE used.certificate = a.certificate AND used.zone = @zone
            ) >= {AllowanceSql.Create(roll.Rules, roll.Zone, Attendees.Parameters)}, FALSE))
            """;
    }

    /// <summary>Skips the tickets of past sessions, except those that staff have recently let in anyway.</summary>
    private string CreateCandidateInSeriesCondition(RollFilter roll)
    {
        var zones = roll.IsHeadCount ? roll.Rules.Zones.ToList() : [roll.Zone];
        foreach (var (index, zone) in zones.Index())
        {
            Attendees.Parameters[$"entered{index}"] = zone.Id;
        }

        return $"""
            a.certificate IN (
              {AttendeeFilterSql.SelectTicketsSince}
              UNION ALL SELECT certificate FROM tally_entry WHERE campaign = @campaign AND time > @recently
                AND zone IN ({string.Join(", ", zones.Select((_, index) => $"@entered{index}"))}))
            """;
    }

    /// <summary>
    /// Any ticket can be with the group, as any ticket can be present. The state is null for an attendee who is not on
    /// the roll.
    /// </summary>
    private string CreateHeadCountState(Tables tables, RollFilter roll, string isDue)
    {
        var hasLeft = GroupSql.CreateHasLeftCondition(tables, roll.Rules, Attendees.Parameters);
        Attendees.Parameters["admitted"] = ColumnTypes.ToJson(roll.Zone.Types ?? []);
        var isAdmitted = roll.Zone.Types is null ? "1 = 1" : $"a.ticket_type IN {tables.JsonValuesSql("@admitted")}";
        return $"""
            CASE WHEN {Attendees.IsInside} AND NOT {hasLeft} THEN '{RollStates.Present}'
              WHEN a.inside_until > @lapsed AND {isAdmitted} AND NOT {hasLeft}
                THEN CASE WHEN a.inside_until > @now THEN '{RollStates.Missing}' ELSE '{RollStates.NotCheckedOut}' END
              WHEN {isDue} THEN '{RollStates.Away}' END
            """;
    }
}
