using System.Data.Common;
using Dapper;

namespace Actors.Tallying;

/// <summary>A campaign in a list.</summary>
/// <param name="Capacity">How many may be inside at most, or null.</param>
public sealed record CampaignLine(string Slug, string Name, int? Capacity, DateTimeOffset CreatedAt);

/// <summary>Lists campaigns and readers from the stored state of their grains, which are few, and keeps the readers' last contacts.</summary>
internal sealed class CampaignStore(OrleansDatabase database, Tables tables)
{
    private static readonly JsonStateSerializer s_state = new();

    /// <summary>The newest first.</summary>
    public async Task<IEnumerable<CampaignLine>> ListAsync(CancellationToken cancellationToken) =>
        (await ReadStatesAsync<CampaignState>("campaign", "%", cancellationToken))
            .Select(row => new CampaignLine(row.Id, row.State.Name, row.State.Capacity, row.State.Keys[0].CreatedAt))
            .OrderByDescending(campaign => campaign.CreatedAt);

    public async Task<IEnumerable<ReaderInfo>> ListReadersAsync(string campaign, CancellationToken cancellationToken)
    {
        var readers = (await ReadStatesAsync<ReaderInfo>("reader", $"%\"{campaign}\"%", cancellationToken))
            .Where(row => row.State.Campaign == campaign)
            .Select(row => row.State with { Id = Guid.ParseExact(row.Id, "N") });
        return await UpgradeReadersAsync(campaign, [.. readers], cancellationToken);
    }

    /// <summary>Makes entry readers "both" if they posted exits before directions were enforced.</summary>
    /// <param name="readers">Readers of the campaign as they are stored, with their ids.</param>
    public async Task<List<ReaderInfo>> UpgradeReadersAsync(
        string campaign,
        List<ReaderInfo> readers,
        CancellationToken cancellationToken
    )
    {
        if (!readers.Exists(DirectionRules.IsLegacyEntryReader))
        {
            return readers;
        }

        var withExits = await tables.ListAsync(
            "SELECT reader FROM tally_exit_reader WHERE campaign = @campaign",
            new { campaign },
            row => row.Uuid(0),
            cancellationToken
        );
        return readers.ConvertAll(reader =>
            DirectionRules.IsLegacyEntryReader(reader) && withExits.Contains(reader.Id)
                ? reader with
                {
                    Direction = ReaderDirection.Both,
                }
                : reader
        );
    }

    /// <summary>Keeps those that are not older than the stored ones.</summary>
    public async Task SaveContactsAsync(string campaign, IEnumerable<ReaderContact> contacts) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_contact (campaign, reader, seen_at, unsent)
            SELECT @campaign, item.* FROM {tables.Rows(
                "@contacts",
                "reader uuid, seen_at bigint, unsent int"
            )} WHERE true
            ON CONFLICT (campaign, reader) DO UPDATE SET seen_at = excluded.seen_at, unsent = excluded.unsent WHERE tally_contact.seen_at <= excluded.seen_at
            """,
            new
            {
                campaign,
                contacts = ColumnTypes.Json(
                    contacts.Select(seen => new
                    {
                        seen.Reader,
                        SeenAt = ColumnTypes.Number(seen.At),
                        seen.Unsent,
                    })
                ),
            },
            CancellationToken.None
        );

    /// <summary>Without the readers' names.</summary>
    public ValueTask<ImmutableArray<ReaderContact>> ListContactsAsync(
        string campaign,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT reader, seen_at, unsent FROM tally_contact WHERE campaign = @campaign",
            new { campaign },
            row => new ReaderContact(row.Uuid(0), "", row.Time(1), (int?)row.NumberOrNull(2)),
            cancellationToken
        );

    private async Task<IEnumerable<(string Id, T State)>> ReadStatesAsync<T>(
        string type,
        string pattern,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);
            var rows = await connection.QueryAsync<(string Key, string Payload)>(
                new CommandDefinition(
                    $"SELECT key, payload FROM grain_state WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = @type AND payload LIKE @pattern",
                    new { type, pattern },
                    cancellationToken: cancellationToken
                )
            );
            return rows.Select(row =>
                (row.Key.Split(':')[1], s_state.Deserialize<T>(BinaryData.FromString(row.Payload)))
            );
        }
        catch (DbException failure)
        {
            throw PostgresFailure.ToIOException(failure);
        }
    }
}
