namespace Actors.Tallying.Privacy;

/// <summary>Reads and deletes the tickets that restores have listed as lost.</summary>
public sealed class LostTicketStore(Tables tables)
{
    internal const string ValueColumns =
        "campaign, name, name_key, email, ticket_type, replaces, is_transfer, listed_at, is_buyers_email";

    private const string Columns = """
        certificate AS id, campaign, name, email, ticket_type, replaces AS replaced_id, is_transfer, listed_at,
        coalesce((SELECT l.name FROM tally_campaign_list l WHERE l.slug = t.campaign), campaign) AS campaign_name
        """;

    private const string Order = "campaign, name_key, certificate";

    /// <summary>An import, a shop or a replacement can issue the same ticket again, whose code then works.</summary>
    private const string IsStillLostSql =
        "NOT EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = t.certificate)";

    /// <param name="campaigns">The slugs of the campaigns to include, or null for all.</param>
    public Task<ListPage<LostTicket>> ListAsync(
        IReadOnlyList<string>? campaigns,
        ListQuery query,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync<LostTicket>(
            new(Columns, "tally_lost_ticket t", Order)
            {
                Where = BuildFilterSql(campaigns),
                NameSearchSql = "name_key",
                TextSearchSql = "email",
                Sorts = { ["name"] = "name_key" },
            },
            query,
            ToParameters(campaigns),
            cancellationToken
        );

    /// <inheritdoc cref="ListAsync"/>
    public ValueTask<ImmutableArray<LostTicket>> ListAllAsync(
        IReadOnlyList<string>? campaigns,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<LostTicket>(
            $"SELECT {Columns} FROM tally_lost_ticket t WHERE {BuildFilterSql(campaigns)} ORDER BY {Order}",
            ToParameters(campaigns),
            cancellationToken
        );

    /// <inheritdoc cref="ListAsync"/>
    public ValueTask<bool> HasAnyAsync(IReadOnlyList<string>? campaigns, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM tally_lost_ticket t WHERE {BuildFilterSql(campaigns)} LIMIT 1",
            ToParameters(campaigns),
            cancellationToken
        );

    /// <summary>Deletes a campaign's rows, once staff have dealt with them.</summary>
    public async Task ClearAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_lost_ticket WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns every stored row, including those of tickets that were issued again.</summary>
    internal ValueTask<ImmutableArray<LostTicket>> ListStoredAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<LostTicket>($"SELECT {Columns} FROM tally_lost_ticket t", parameters: null, cancellationToken);

    internal ValueTask<LostTicket?> FindAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<LostTicket>(
            $"SELECT {Columns} FROM tally_lost_ticket t WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>Returns whether a row's address may be that of a buyer who is not its attendee.</summary>
    internal ValueTask<bool> HasBuyersEmailAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT is_buyers_email FROM tally_lost_ticket WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>Deletes the rows of certificates, and of the replacements that their own holders got.</summary>
    internal async Task EraseAsync(IEnumerable<Guid> certificates, CancellationToken cancellationToken)
    {
        var wanted = $"(SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})";
        await tables.WriteAsync(
            $"""
            DELETE FROM tally_lost_ticket
            WHERE certificate IN {wanted} OR (replaces IN {wanted} AND NOT is_transfer)
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(id => new { Wanted = id })) },
            cancellationToken
        );
    }

    /// <summary>Deletes the rows that were listed before a time, and those of tickets that were issued again.</summary>
    internal Task DeleteObsoleteAsync(DateTimeOffset before, DateTimeOffset now, CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                $"""
                DELETE FROM tally_lost_ticket WHERE certificate IN (
                  SELECT t.certificate FROM tally_lost_ticket t
                  WHERE (t.listed_at < @before AND NOT {CampaignLifecycleStore.IsKeptSql("t.campaign")})
                    OR NOT ({IsStillLostSql}) LIMIT @limit)
                """,
                new
                {
                    before,
                    now,
                    limit,
                },
                cancellationToken
            )
        );

    private static object ToParameters(IReadOnlyList<string>? campaigns) =>
        new { campaigns = ColumnTypes.ToJson(campaigns) };

    private string BuildFilterSql(IReadOnlyList<string>? campaigns) =>
        campaigns is null ? IsStillLostSql : $"campaign IN {tables.JsonValuesSql("@campaigns")} AND {IsStillLostSql}";
}
