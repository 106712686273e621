namespace Actors.Tallying.Events;

/// <summary>Reads the series of events. <see cref="EventSessionStore"/> writes them with their sessions.</summary>
public sealed class SessionSeriesStore(Tables tables)
{
    /// <summary>Returns the series that have sessions, in the order of their last dates.</summary>
    public ValueTask<ImmutableArray<SessionSeries>> ListAsync(string campaign, CancellationToken cancellationToken) =>
        tables.ListAsync(
            """
            SELECT r.id, r.rule, r.last_original, r.places FROM tally_series r
            WHERE r.campaign = @campaign
              AND EXISTS (SELECT 1 FROM tally_session s WHERE s.series_id = r.id AND s.campaign = @campaign)
            ORDER BY r.last_original, r.id
            """,
            new { campaign },
            (SeriesRow row) => row.ToSeries(),
            cancellationToken
        );

    private sealed record SeriesRow(Guid Id, string Rule, string LastOriginal, int? Places)
    {
        public SessionSeries ToSeries() =>
            new(
                Id,
                ColumnTypes.FromJson<RepeatRule>(Rule),
                DateTime.Parse(LastOriginal, CultureInfo.InvariantCulture),
                Places
            );
    }
}
