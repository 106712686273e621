using System.Data.Common;
using Dapper;

namespace Actors.Tallying;

/// <summary>
/// Lists campaigns and readers by querying the grain state table directly. This is fast enough because there are few of
/// them. The class also stores when each reader was last online.
/// </summary>
public sealed class CampaignStore(OrleansDatabase database, Tables tables)
{
    private const string ContactColumns = "reader uuid, seen_at bigint, unsent int";

    private static readonly JsonStateSerializer s_serializer = new();

    /// <summary>Returns all campaigns, newest first.</summary>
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

    /// <summary>
    /// Returns the readers, with legacy entry readers changed to <see cref="ReaderDirection.Both"/> where needed.
    /// Before directions were enforced, an entry reader could also record exits. Those that did must keep this ability.
    /// </summary>
    /// <param name="readers">The campaign's stored readers, with their IDs set.</param>
    internal async Task<List<ReaderInfo>> UpgradeReadersAsync(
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

    /// <summary>Stores when each reader was last online, unless a later time is already stored.</summary>
    internal async Task SaveContactsAsync(string campaign, IEnumerable<ReaderContact> contacts) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_contact (campaign, reader, seen_at, unsent)
            SELECT @campaign, item.* FROM {tables.JsonRows("@contacts", ContactColumns)} WHERE true
            ON CONFLICT (campaign, reader) DO UPDATE SET seen_at = excluded.seen_at, unsent = excluded.unsent
            WHERE tally_contact.seen_at <= excluded.seen_at
            """,
            new
            {
                campaign,
                contacts = ColumnTypes.Json(
                    contacts.Select(contact => new
                    {
                        contact.Reader,
                        SeenAt = ColumnTypes.ToTicks(contact.At),
                        contact.Unsent,
                    })
                ),
            },
            CancellationToken.None
        );

    /// <summary>Returns when each reader was last online. The reader names are not stored, so they are empty.</summary>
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
                    $"""
                    SELECT key, payload FROM grain_state
                    WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = @type AND payload LIKE @pattern
                    """,
                    new { type, pattern },
                    cancellationToken: cancellationToken
                )
            );
            return rows.Select(row =>
                (row.Key.Split(':')[1], s_serializer.Deserialize<T>(BinaryData.FromString(row.Payload)))
            );
        }
        catch (DbException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
    }
}
