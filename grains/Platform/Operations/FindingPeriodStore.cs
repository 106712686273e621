namespace Actors.Operations;

/// <summary>Stores the history of the status page, to which all API processes contribute.</summary>
public sealed class FindingPeriodStore(Tables tables)
{
    public const int MaxCount = 500;

    /// <summary>A finding that returns within this time continues its period, to keep the list short.</summary>
    private static readonly TimeSpan s_maxPause = TimeSpan.FromMinutes(1);

    /// <summary>An outage can delay a save. A stored period that is later by more comes from a wrong clock.</summary>
    private static readonly TimeSpan s_maxSaveDelay = TimeSpan.FromDays(1);

    public static TimeSpan MaxAge { get; } = TimeSpan.FromDays(90);

    /// <summary>Returns the periods, latest start first.</summary>
    public async Task<IReadOnlyList<FindingPeriod>> ListAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(
            $"""
            SELECT kind, subject, is_error, message, detail, started_at, seen_at, has_ended FROM finding_period
            ORDER BY started_at DESC, kind LIMIT {MaxCount}
            """,
            parameters: null,
            (PeriodRow row) => row.ToPeriod(),
            cancellationToken
        );

    /// <summary>
    /// Stores periods. One that meets the latest of its kind extends that, as does one whose kind has not ended, so
    /// several processes and restarts make one period of a finding. It can be repeated.
    /// </summary>
    public async Task SaveAsync(IEnumerable<FindingPeriod> periods, CancellationToken cancellationToken) =>
        await tables.WriteAsync([tables.Lock(AdvisoryLock.FindingPeriods), .. periods.Select(Save)], cancellationToken);

    /// <summary>Ends the periods that a stopped process, or one whose clock was ahead, has left open.</summary>
    /// <param name="unseenSince">Open periods that were last seen before this time are ended.</param>
    public async Task EndAbandonedAsync(
        DateTimeOffset unseenSince,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var end = new SqlStatement(
            """
            UPDATE finding_period SET has_ended = true
            WHERE NOT has_ended AND (seen_at < @unseenSince OR seen_at > @misdatedAfter)
            """,
            new { unseenSince, misdatedAfter = now + ClockSkew.Tolerance }
        );
        await tables.WriteAsync([tables.Lock(AdvisoryLock.FindingPeriods), end], cancellationToken);
    }

    /// <summary>Deletes the periods beyond <see cref="MaxAge"/> and <see cref="MaxCount"/>.</summary>
    /// <remarks>It is a write of its own, because a deletion has SQLite's files scrubbed if any row changes.</remarks>
    public async Task DeleteOldAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var delete = new SqlStatement(
            $"""
            DELETE FROM finding_period WHERE seen_at < @expiredAt OR (kind, started_at) NOT IN (
              SELECT kind, started_at FROM finding_period ORDER BY seen_at DESC LIMIT {MaxCount})
            """,
            new { expiredAt = now - MaxAge }
        );
        await tables.WriteAsync([tables.Lock(AdvisoryLock.FindingPeriods), delete], cancellationToken);
    }

    private static SqlStatement Save(FindingPeriod period)
    {
        const string IsContinued = """
            kind = @Key AND (NOT has_ended OR seen_at >= @joinedSince)
              AND started_at = (
                SELECT max(started_at) FROM finding_period WHERE kind = @Key AND seen_at <= @misdatedAfter)
            """;
        return new SqlStatement(
            $"""
            UPDATE finding_period SET seen_at = @SeenAt, has_ended = @HasEnded, message = @message, detail = @Detail
            WHERE {IsContinued} AND seen_at <= @SeenAt;
            INSERT INTO finding_period (kind, subject, is_error, message, detail, started_at, seen_at, has_ended)
            SELECT @Key, @Subject, @isError, @message, @Detail, @StartedAt, @SeenAt, @HasEnded
            WHERE NOT EXISTS (SELECT 1 FROM finding_period WHERE {IsContinued})
            ON CONFLICT DO NOTHING
            """,
            new
            {
                period.Key,
                period.Subject,
                isError = period.Level is FindingLevel.Error,
                message = ColumnTypes.ToJson(period.Message.Translations),
                period.Detail,
                period.StartedAt,
                period.SeenAt,
                period.HasEnded,
                joinedSince = period.StartedAt - s_maxPause,
                misdatedAfter = period.SeenAt + s_maxSaveDelay,
            }
        );
    }

    private sealed class PeriodRow
    {
        public required string Kind { get; init; }
        public required string Subject { get; init; }
        public required bool IsError { get; init; }
        public required string Message { get; init; }
        public required string? Detail { get; init; }
        public required DateTimeOffset StartedAt { get; init; }
        public required DateTimeOffset SeenAt { get; init; }
        public required bool HasEnded { get; init; }

        public FindingPeriod ToPeriod()
        {
            var message = Findings.Combine(ColumnTypes.FromJson<ImmutableArray<TextTranslation>>(Message));
            var level = IsError ? FindingLevel.Error : FindingLevel.Warning;
            return new FindingPeriod(Kind, Subject, level, message, Detail, StartedAt, SeenAt, HasEnded);
        }
    }
}
