namespace Actors.Tallying.Attendees;

/// <summary>Counts the attendees of sessions, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
public sealed class SessionAttendanceStore(Tables tables, EventSessionStore sessions)
{
    /// <summary>Returns the figures of the current session, or else of the next one, or else null.</summary>
    public async Task<SessionAttendance?> FindCurrentOrNextAsync(
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var session = await sessions.FindCurrentAsync(campaign, now, cancellationToken);
        session ??= (await sessions.ListNextAsync(campaign, now, limit: 1, cancellationToken)).FirstOrDefault();
        return session is null
            ? null
            : (await CountAsync(campaign, new([session], 1), now, cancellationToken)).Items[0];
    }

    /// <summary>Returns the figures for a page of the sessions that overlap a window.</summary>
    public async Task<ListPage<SessionAttendance>> PageAsync(
        string campaign,
        TimeWindow window,
        ListQuery query,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var page = await sessions.PageAsync(campaign, window, query, cancellationToken);
        return await CountAsync(campaign, page, now, cancellationToken);
    }

    private async Task<ListPage<SessionAttendance>> CountAsync(
        string campaign,
        ListPage<EventSession> page,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<CountRow>(
            $"""
            SELECT a.session_id, count(*) AS expected, count(a.first_entry) AS came FROM tally_attendee a
            WHERE a.campaign = @campaign AND {AttendeeFilterSql.IsExpectedAtEvent}
              AND a.session_id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            GROUP BY a.session_id
            """,
            new { campaign, ids = ColumnTypes.ToJson(page.Items.Select(session => new { wanted = session.Id })) },
            cancellationToken
        );
        var counts = rows.ToDictionary(row => row.SessionId, row => (row.Expected, row.Came));
        return page.Select(session =>
        {
            var (expected, came) = counts.GetValueOrDefault(session.Id);
            var wasHeld = session.End <= now && !session.IsCalledOff;
            return new SessionAttendance(session, expected, came, wasHeld ? expected - came : null);
        });
    }

    private sealed record CountRow(Guid SessionId, long Expected, long Came);
}
