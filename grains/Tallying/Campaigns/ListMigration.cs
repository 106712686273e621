using System.Data.Common;
using Dapper;

namespace Actors.Tallying;

/// <summary>
/// Fills the lists of campaigns and readers from grain state, once per database, before the process starts to serve.
/// It is not a schema script because SQLite keeps grain state in another file. Several processes may run it at once.
/// </summary>
internal sealed class ListMigration(
    OrleansDatabase database,
    CampaignStore store,
    SettingStore settings,
    SkippedItems skipped
) : IHostedLifecycleService
{
    private const string CompletedSetting = "tally-lists-migrated";

    private static readonly JsonStateSerializer s_serializer = new();

    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(CompletedSetting, cancellationToken) is not null)
        {
            return;
        }

        foreach (var (key, payload, version) in await ReadStatesAsync("campaign", cancellationToken))
        {
            await skipped.RunOrSkipAsync(nameof(ListMigration), key, async () =>
            {
                var campaign = s_serializer.Deserialize<CampaignState>(BinaryData.FromString(payload));
                await store.PutCampaignAsync(key.Split(':')[1], campaign, version, cancellationToken);
            });
        }

        foreach (var (key, payload, version) in await ReadStatesAsync("reader", cancellationToken))
        {
            // The key is not logged, because a reader's UUID is its credential.
            await skipped.RunOrSkipAsync(nameof(ListMigration), "a reader", async () =>
            {
                var reader = s_serializer.Deserialize<ReaderInfo>(BinaryData.FromString(payload));
                var id = Guid.ParseExact(key.Split(':')[1], "N");
                await store.PutReaderAsync(reader with { Id = id }, version, cancellationToken);
            });
        }

        await settings.GetOrCreateAsync(CompletedSetting, () => [1], cancellationToken);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task<IEnumerable<(string Key, string Payload, long Version)>> ReadStatesAsync(
        string type,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);
            return await connection.QueryAsync<(string Key, string Payload, long Version)>(
                new CommandDefinition(
                    $"""
                    SELECT key, payload, CAST(version AS bigint) FROM grain_state
                    WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = @type
                    """,
                    new { type },
                    cancellationToken: cancellationToken
                )
            );
        }
        catch (DbException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
    }
}
