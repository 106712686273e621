using Actors.Storage;
using Actors.Tallying;
using Npgsql;

namespace Actors.SystemKit;

/// <summary>Reads the scan log directly from PostgreSQL, bypassing the product's caches.</summary>
public static class StoredScanLog
{
    /// <summary>Returns all scans of a campaign.</summary>
    public static async Task<IReadOnlyList<(Guid Certificate, Guid Event, string Outcome)>> ReadAsync(
        string connectionString,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        await using var source = NpgsqlDataSource.Create(connectionString);
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        var rows = await connection.QueryRowsAsync<ScanRow>(
            "SELECT certificate, event_id, outcome FROM tally_event WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );
        return [.. rows.Select(row => (row.Certificate, row.EventId, row.Outcome.ToString().ToLowerInvariant()))];
    }

    private sealed record ScanRow(Guid Certificate, Guid EventId, ScanOutcome Outcome);
}
