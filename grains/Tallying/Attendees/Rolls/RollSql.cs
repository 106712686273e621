namespace Actors.Tallying.Attendees;

/// <summary>The SQL for a <see cref="RollFilter"/>. The query must alias <c>tally_attendee</c> as <c>a</c>.</summary>
/// <remarks>
/// Scanners have the same rule in <c>web/src/shared/admission/roll.ts</c>. Both run
/// <c>tests/admission/roll-cases.json</c>.
/// </remarks>
internal sealed class RollSql
{
    /// <summary>Skips the tickets of past sessions, except those that staff have recently let in anyway.</summary>
    private const string IsCandidateInSeries = $"""
        a.certificate IN (
          {AttendeeFilterSql.SelectTicketsSince}
          UNION ALL SELECT certificate FROM tally_entry WHERE campaign = @campaign AND zone = @zone AND time > @recently)
        """;

    /// <summary>An entry with an expired session ticket is checked out that night. A day can have 25 hours.</summary>
    private static readonly TimeSpan s_longestLateStay = TimeSpan.FromHours(25);

    public RollSql(Tables tables, string campaign, RollFilter roll)
    {
        Attendees = new(tables, campaign, new(roll.Rules, roll.Now, ZoneId: roll.Zone.Id, Type: roll.Type));

        // An attendee is still missing after the doors have closed.
        var alwaysOpen = roll.Zone with { Windows = null };
        var isInPeriod = Attendees.CreateWindowCondition(tables, "due", [alwaysOpen], _ => roll.Period);
        var isDue = $"{AttendeeFilterSql.IsValid} AND {isInPeriod}";
        var isCandidate = "a.campaign = @campaign";
        if (roll.Rules.Event.HasSessions)
        {
            Attendees.Parameters["dueSession"] = roll.Session?.Id ?? Guid.Empty;
            Attendees.Parameters["since"] = ColumnTypes.ToTicks(roll.Period.From);
            Attendees.Parameters["recently"] = ColumnTypes.ToTicks(roll.Now - s_longestLateStay);
            isDue += " AND (a.session_id IS NULL OR a.session_id = @dueSession)";
            isCandidate = IsCandidateInSeries;
        }

        var isListed = roll.ChosenPeriod is null ? $"(({isDue}) OR {Attendees.IsInside})" : isDue;
        var hasState = roll.State switch
        {
            RollStates.Present => Attendees.IsInside,
            RollStates.Missing => $"NOT {Attendees.IsInside}",
            _ => "1 = 1",
        };
        var hasType = roll.Type switch
        {
            null => "1 = 1",
            RollFilter.NoType => "a.ticket_type IS NULL",
            _ => "a.ticket_type = @type",
        };
        Where = $"{isCandidate} AND {hasType} AND {isListed} AND {hasState}";
    }

    /// <summary>The expressions for an attendee in the roll's zone, and the parameters of the query.</summary>
    public AttendeeFilterSql Attendees { get; }

    public string Where { get; }
}
