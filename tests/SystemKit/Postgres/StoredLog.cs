using Actors.Tallying;
using Npgsql;

namespace Actors.SystemKit;

/// <summary>Reads the scan log directly from PostgreSQL, bypassing the product's caches.</summary>
public static class StoredLog
{
    /// <summary>Returns all scans of a campaign.</summary>
    public static async Task<IReadOnlyList<(Guid Certificate, Guid Event, string Outcome)>> ReadAsync(
        string connectionString,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        await using var source = NpgsqlDataSource.Create(connectionString);
        await using var command = source.CreateCommand(
            "SELECT certificate, event_id, outcome FROM tally_event WHERE campaign = $1"
        );
        command.Parameters.Add(new() { Value = campaign });
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        var scans = new List<(Guid Certificate, Guid Event, string Outcome)>();
        while (await rows.ReadAsync(cancellationToken))
        {
            scans.Add(
                (rows.GetGuid(0), rows.GetGuid(1), ((ScanOutcome)rows.GetInt16(2)).ToString().ToLowerInvariant())
            );
        }

        return scans;
    }
}
