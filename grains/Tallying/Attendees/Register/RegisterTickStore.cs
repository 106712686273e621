namespace Actors.Tallying.Attendees;

/// <summary>Stores the dates that staff have ticked in the register. Every write can be repeated.</summary>
public sealed class RegisterTickStore(Tables tables)
{
    private const string Select = "SELECT holder_id, day, session_id FROM tally_tick";

    public async Task AddAsync(
        string campaign,
        RegisterTick tick,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyLists),
                new(
                    $"""
                    INSERT INTO tally_tick (holder_id, day, session_id, campaign, ticked_at)
                    SELECT @HolderId, @day, @sessionId, @campaign, @now
                    WHERE NOT {CampaignLifecycleStore.IsDeletedSql("@campaign")}
                    ON CONFLICT DO NOTHING
                    """,
                    new
                    {
                        tick.HolderId,
                        day = tick.Day.DayNumber,
                        sessionId = tick.SessionId ?? Guid.Empty,
                        campaign,
                        now = ColumnTypes.ToTicks(now),
                    }
                ),
                .. ArrivalLedger.CountTicks(campaign, new(tick.Day, tick.Day)),
            ],
            cancellationToken
        );

    public async Task RemoveAsync(
        string campaign,
        IReadOnlyCollection<RegisterTick> ticks,
        CancellationToken cancellationToken
    )
    {
        if (ticks.Count == 0)
        {
            return;
        }

        var deletions = ticks.Select(tick => new SqlStatement(
            "DELETE FROM tally_tick WHERE holder_id = @HolderId AND day = @day AND session_id = @sessionId",
            new
            {
                tick.HolderId,
                day = tick.Day.DayNumber,
                sessionId = tick.SessionId ?? Guid.Empty,
            }
        ));
        var days = new DayRange(ticks.Min(tick => tick.Day), ticks.Max(tick => tick.Day));
        await tables.WriteAsync(
            [tables.Lock(AdvisoryLock.TallyLists), .. deletions, .. ArrivalLedger.CountTicks(campaign, days)],
            cancellationToken
        );
    }

    /// <summary>Returns the ticks of some holders, oldest date first.</summary>
    public ValueTask<ImmutableArray<RegisterTick>> ListAsync(
        IEnumerable<Guid> holderIds,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            {Select} WHERE holder_id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}) ORDER BY day
            """,
            new { ids = ColumnTypes.ToJson(holderIds.Select(wanted => new { wanted })) },
            (TickRow row) => row.ToTick(),
            cancellationToken
        );

    /// <remarks>Staff add ticks one at a time, so a campaign has few enough for one read.</remarks>
    internal ValueTask<ImmutableArray<RegisterTick>> ListAsync(
        string campaign,
        DayRange period,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{Select} WHERE campaign = @campaign AND day >= @first AND day <= @last",
            new
            {
                campaign,
                first = period.From.DayNumber,
                last = period.To.DayNumber,
            },
            (TickRow row) => row.ToTick(),
            cancellationToken
        );

    private sealed record TickRow(Guid HolderId, int Day, Guid SessionId)
    {
        public RegisterTick ToTick() =>
            new(HolderId, DateOnly.FromDayNumber(Day), SessionId == Guid.Empty ? null : SessionId);
    }
}
