namespace Actors.Tallying.Events;

/// <summary>Stores each campaign's data generation. See <see cref="DataGenerations"/>.</summary>
public sealed class DataGenerationStore(Tables tables)
{
    /// <summary>Returns the number of bulk erasures that the campaign has had.</summary>
    public async Task<long> GetAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.FindAsync<long>(
            "SELECT generation FROM tally_data_generation WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    internal async Task AdvanceAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO tally_data_generation (campaign, generation) VALUES (@campaign, 1)
            ON CONFLICT (campaign) DO UPDATE SET generation = tally_data_generation.generation + 1
            """,
            new { campaign },
            cancellationToken
        );
}
