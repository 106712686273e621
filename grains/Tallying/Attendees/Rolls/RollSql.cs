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

    /// <summary>The stay of an expired session ticket ends that night. A day can have 25 hours.</summary>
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
            var lapsed = roll.Now - Passage.LateExitPeriod;
            Attendees.Parameters["due"] = ColumnTypes.ToJson(roll.Sessions.Select(due => new { wanted = due.Id }));
            Attendees.Parameters["since"] = ColumnTypes.ToTicks(roll.ChosenPeriod?.From ?? lapsed);
            Attendees.Parameters["recently"] = ColumnTypes.ToTicks(lapsed - s_longestLateStay);
            var dueSessions = $"SELECT wanted FROM {tables.JsonRowsSql("@due", "wanted uuid")}";
            isDue += $" AND (a.session_id IS NULL OR a.session_id IN ({dueSessions}))";
            isCandidate = IsCandidateInSeries;
        }

        var isListed = roll.ChosenPeriod is null ? $"(({isDue}) OR {Attendees.AwaitsExit})" : isDue;
        var hasState = roll.State switch
        {
            RollStates.Present => roll.IsForEvacuation ? Attendees.AwaitsExit : Attendees.IsInside,
            RollStates.NotCheckedOut => Attendees.IsNotCheckedOut,
            RollStates.Missing => $"NOT {Attendees.AwaitsExit}",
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
