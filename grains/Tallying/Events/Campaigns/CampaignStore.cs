namespace Actors.Tallying.Events;

/// <summary>
/// Stores the lists of campaigns and readers, and when each reader was last online. Each campaign or reader grain
/// copies its own settings, without private keys, into its list.
/// </summary>
public sealed class CampaignStore(Tables tables)
{
    private const string ContactColumns = "reader uuid, seen_at bigint, unsent int, device uuid";

    private static readonly JsonStateSerializer s_serializer = new();

    /// <summary>Returns all campaigns, including archived ones, newest first.</summary>
    public async Task<IEnumerable<CampaignLine>> ListAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync<CampaignLine>(
            """
            SELECT slug, name, capacity, created_at, coalesce(stage, 0) AS stage,
              coalesce(is_archived, FALSE) AS is_archived, anonymise_at
            FROM tally_campaign_list LEFT JOIN tally_campaign_lifecycle ON campaign = slug
            ORDER BY created_at DESC, slug
            """,
            parameters: null,
            cancellationToken
        );

    public async Task<IEnumerable<ReaderInfo>> ListReadersAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.ListAsync(
            "SELECT reader, settings FROM tally_reader_list WHERE campaign = @campaign",
            new { campaign },
            (ReaderRow row) => row.ToReader(),
            cancellationToken
        );

    internal async Task<string?> FindCampaignOfReaderAsync(Guid reader) =>
        await tables.FindAsync<string>(
            "SELECT campaign FROM tally_reader_list WHERE reader = @reader",
            new { reader },
            CancellationToken.None
        );

    /// <summary>
    /// Adds or updates a campaign's row in the campaign list, unless the row has this version or a newer one.
    /// </summary>
    /// <param name="version">The version of the grain state, which is its ETag.</param>
    internal async Task PutCampaignAsync(
        string slug,
        CampaignState campaign,
        long version,
        CancellationToken cancellationToken
    )
    {
        var isCurrent = await tables.FindAsync<bool>(
            "SELECT 1 FROM tally_campaign_list WHERE slug = @slug AND version >= @version",
            new { slug, version },
            cancellationToken
        );
        if (isCurrent)
        {
            return;
        }

        var put = new SqlStatement(
            """
            INSERT INTO tally_campaign_list (slug, version, name, capacity, created_at)
            VALUES (@slug, @version, @name, @capacity, @createdAt)
            ON CONFLICT (slug) DO UPDATE
            SET version = excluded.version, name = excluded.name, capacity = excluded.capacity
            WHERE tally_campaign_list.version < excluded.version
            """,
            new
            {
                slug,
                version,
                name = campaign.Name,
                capacity = campaign.Capacity,
                createdAt = ColumnTypes.ToTicks(campaign.Keys[0].CreatedAt),
            }
        );
        await tables.WriteAsync([put, TallyTotals.NameCampaign(slug, campaign.Name)], cancellationToken);
    }

    internal async Task DeleteCampaignAsync(string slug, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM tally_campaign_list WHERE slug = @slug", new { slug }, cancellationToken);

    /// <summary>Stores a copy of a campaign's details, unless the copy has this revision or a newer one.</summary>
    internal async Task PutDetailsAsync(
        string campaign,
        EntryRules rules,
        long revision,
        CancellationToken cancellationToken
    ) => await tables.WriteAsync([PutDetails(campaign, rules, revision)], cancellationToken);

    /// <summary>Returns the statement of <see cref="PutDetailsAsync"/>.</summary>
    internal static SqlStatement PutDetails(string campaign, EntryRules rules, long revision) =>
        new(
            """
            INSERT INTO tally_campaign_details (campaign, revision, details, day_ends)
            VALUES (@campaign, @revision, @details, @dayEnds)
            ON CONFLICT (campaign) DO UPDATE
            SET revision = excluded.revision, details = excluded.details, day_ends = excluded.day_ends
            WHERE tally_campaign_details.revision < excluded.revision
            """,
            new
            {
                campaign,
                revision,
                details = EventDetailsColumn.Format(rules.Event),
                dayEnds = rules.Zones[0].DayEnds.ToString("HH:mm:ss", CultureInfo.InvariantCulture),
            }
        );

    internal async Task DeleteDetailsAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_campaign_details WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>
    /// Adds or updates a reader's row in the reader list, unless the row has this version or a newer one.
    /// </summary>
    /// <param name="reader">The reader, with its ID set.</param>
    /// <param name="version">The version of the grain state, which is its ETag.</param>
    internal async Task PutReaderAsync(ReaderInfo reader, long version, CancellationToken cancellationToken)
    {
        var isCurrent = await tables.FindAsync<bool>(
            "SELECT 1 FROM tally_reader_list WHERE reader = @id AND version >= @version",
            new { id = reader.Id, version },
            cancellationToken
        );
        if (isCurrent)
        {
            return;
        }

        await tables.WriteAsync([PutReader(reader, version)], cancellationToken);
    }

    /// <summary>Returns the statement of <see cref="PutReaderAsync"/>.</summary>
    internal static SqlStatement PutReader(ReaderInfo reader, long version) =>
        new(
            """
            INSERT INTO tally_reader_list (reader, campaign, version, settings)
            VALUES (@Id, @Campaign, @version, @settings)
            ON CONFLICT (reader) DO UPDATE SET version = excluded.version, settings = excluded.settings
            WHERE tally_reader_list.version < excluded.version
            """,
            new
            {
                reader.Id,
                reader.Campaign,
                version,
                settings = s_serializer.Serialize(reader).ToString(),
            }
        );

    /// <summary>Stores when each reader was last online, unless a later time is already stored.</summary>
    internal async Task SaveContactsAsync(string campaign, IEnumerable<ReaderContact> contacts) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_contact (campaign, reader, seen_at, unsent, device)
            SELECT @campaign, item.* FROM {tables.JsonRowsSql("@contacts", ContactColumns)} WHERE true
            ON CONFLICT (campaign, reader) DO UPDATE SET seen_at = excluded.seen_at, unsent = excluded.unsent,
              device = coalesce(excluded.device, tally_contact.device)
            WHERE tally_contact.seen_at <= excluded.seen_at
            """,
            new
            {
                campaign,
                contacts = ColumnTypes.ToJson(
                    contacts.Select(contact => new
                    {
                        contact.Reader,
                        SeenAt = ColumnTypes.ToTicks(contact.At),
                        contact.Unsent,
                        contact.Device,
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
            "SELECT reader, seen_at, unsent, device FROM tally_contact WHERE campaign = @campaign",
            new { campaign },
            (ContactRow row) => row.ToContact(),
            cancellationToken
        );

    internal ValueTask<ReaderContact?> FindContactAsync(string campaign, Guid reader) =>
        tables.FindAsync(
            "SELECT reader, seen_at, unsent, device FROM tally_contact WHERE campaign = @campaign AND reader = @reader",
            new { campaign, reader },
            (ContactRow row) => row.ToContact(),
            CancellationToken.None
        );

    private sealed record ContactRow(Guid Reader, DateTimeOffset SeenAt, int? Unsent, Guid? Device)
    {
        public ReaderContact ToContact() => new(Reader, "", SeenAt, Unsent, Device);
    }

    private sealed record ReaderRow(Guid Reader, string Settings)
    {
        public ReaderInfo ToReader() =>
            s_serializer.Deserialize<ReaderInfo>(BinaryData.FromString(Settings)) with
            {
                Id = Reader,
            };
    }
}
