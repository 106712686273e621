namespace Actors.Tallying.Attendees;

/// <summary>Remembers which session was running, for the past times that a change of the sessions touches.</summary>
/// <remarks>
/// The entry of a ticket without a session cannot store the running one, because finding it would cost each scan a query.
/// </remarks>
public sealed class SessionRunStore(Tables tables)
{
    private const string Columns = "session_id uuid, starts_at bigint, ends_at bigint";

    /// <summary>Returns the runs that overlap a window.</summary>
    internal ValueTask<ImmutableArray<SessionRun>> ListAsync(
        string campaign,
        TimeWindow window,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<SessionRun>(
            """
            SELECT session_id, starts_at, ends_at FROM tally_session_run
            WHERE campaign = @campaign AND ends_at > @From AND starts_at < @Until
            """,
            new
            {
                campaign,
                window.From,
                window.Until,
            },
            cancellationToken
        );

    /// <summary>Stores what has been running in some periods. Call it before their sessions change.</summary>
    /// <remarks>It stores only what is true already, so it does no harm if the change then fails or is repeated.</remarks>
    internal async Task KeepPastAsync(
        string campaign,
        IEnumerable<TimeWindow> periods,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var past = periods
            .Where(period => period.From < now)
            .Select(period => period.Until > now ? period with { Until = now } : period)
            .ToList();
        if (past.Count == 0)
        {
            return;
        }

        var span = new TimeWindow(past.Min(period => period.From), past.Max(period => period.Until));
        var timeline = new SessionTimeline(
            await new EventSessionStore(tables).ListAsync(
                campaign,
                span,
                EventSession.MaxPerCampaign,
                cancellationToken
            ),
            await ListAsync(campaign, span, cancellationToken)
        );
        var rows = timeline
            .ListNewRuns(past)
            .Select(run => new
            {
                run.SessionId,
                StartsAt = ColumnTypes.ToTicks(run.StartsAt),
                EndsAt = ColumnTypes.ToTicks(run.EndsAt),
            })
            .ToList();
        if (rows.Count == 0)
        {
            return;
        }

        await tables.WriteAsync(
            $"""
            INSERT INTO tally_session_run (campaign, {Tables.GetColumnNames(Columns)})
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@rows", Columns)}
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
            ON CONFLICT DO NOTHING
            """,
            new { campaign, rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }
}
