using Npgsql;

namespace Actors.SystemKit;

/// <summary>Reads the scan log directly from PostgreSQL, bypassing the product's caches.</summary>
internal static class StoredScanLog
{
    /// <summary>Returns all scans of a campaign, in the order of the log.</summary>
    public static async Task<IReadOnlyList<StoredScan>> ReadAsync(
        string connectionString,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        // A benchmark process has no stores of its own, so nothing else has registered the column types there.
        ColumnTypes.Register();
        await using var source = NpgsqlDataSource.Create(connectionString);
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        var rows = await connection.QueryRowsAsync<ScanRow>(
            "SELECT certificate, event_id, type, answer, effect, terms, time FROM tally_event "
                + "WHERE campaign = @campaign ORDER BY id",
            new { campaign },
            cancellationToken
        );
        return
        [
            .. rows.Select(row => new StoredScan(
                row.Certificate,
                row.EventId,
                ScanOutcomes.Format(row.ToSummary()),
                row.Answer is { } answer ? WireNames.Format(answer) : null,
                row.Time
            )),
        ];
    }

    private sealed record ScanRow(
        Guid Certificate,
        Guid EventId,
        TallyEventType Type,
        ScanAnswer? Answer,
        ScanEffect Effect,
        string? Terms,
        DateTimeOffset Time
    )
    {
        public ScanSummary ToSummary() =>
            ScanSummary.Create(Type, Answer, Effect, ColumnTypes.FromJsonOrNull<EntryTerms>(Terms));
    }
}
