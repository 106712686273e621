namespace Actors.Tallying.Attendees;

/// <summary>Counts the attendees of sessions, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
public sealed class SessionAttendanceStore(Tables tables, EventSessionStore sessions, RegisterReader registers)
{
    /// <summary>Returns the figures of the current session, or else of the next one, or else null.</summary>
    /// <remarks>Pages poll this, so it counts tickets and not people, as the session's list does.</remarks>
    public async Task<SessionAttendance?> FindCurrentOrNextAsync(
        string campaign,
        EntryRules rules,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var session = await sessions.FindCurrentAsync(campaign, now, cancellationToken);
        session ??= (await sessions.ListNextAsync(campaign, now, limit: 1, cancellationToken)).FirstOrDefault();
        if (session is null)
        {
            return null;
        }

        var filter = new AttendeeFilter(rules, now) { SessionId = session.Id };
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        var counts = await tables.ListAsync<CountRow>(
            $"""
            SELECT count(*) AS expected, count(*) FILTER (WHERE {sql.HasEntered}) AS came FROM tally_attendee a
            WHERE {sql.CampaignAndType} AND {sql.IsExpected}
            """,
            sql.Parameters,
            cancellationToken
        );
        return Create(session, counts[0].Expected, counts[0].Came, now);
    }

    /// <summary>Returns whether any usable ticket has no session.</summary>
    public async Task<bool> HasTicketsForAllDatesAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.FindAsync<bool>(
            $"SELECT EXISTS ({AttendeeFilterSql.SelectTicketsSince} AND session_id IS NULL AND NOT revoked AND NOT blocked)",
            new { campaign, since = now },
            cancellationToken
        );

    /// <summary>Returns the register's figures for a page of the sessions that overlap a window.</summary>
    public async Task<ListPage<SessionAttendance>> PageAsync(
        string campaign,
        EntryRules rules,
        TimeWindow window,
        ListQuery query,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var page = await sessions.PageAsync(campaign, window, query, cancellationToken);
        if (page.Items.Count == 0)
        {
            return new([], page.Total);
        }

        var days = page.Items.Select(session => EventDays.GetDate(session.Start, rules.Event)).ToList();
        var register = await registers.ReadAsync(campaign, rules, new(days.Min(), days.Max()), cancellationToken);
        return page.Select(session =>
            register.Rules.FindSession(session.Id) is { } date
                ? Create(register, date, now)
                : Create(session, expected: 0, came: 0, now)
        );
    }

    private static SessionAttendance Create(Register register, AttendanceDate date, DateTimeOffset now)
    {
        var figures = Create(date.Session!, register.CountExpected(date), register.CountArrived(date), now);
        return register.HasFigures(date) ? figures : figures with { NoShows = null };
    }

    private static SessionAttendance Create(EventSession session, long expected, long came, DateTimeOffset now)
    {
        var wasHeld = session.End <= now && !session.IsCalledOff;
        return new(session, expected, came, wasHeld ? expected - came : null);
    }

    private sealed record CountRow(long Expected, long Came);
}
