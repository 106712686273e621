namespace Actors.Tallying.Ticketing;

/// <summary>Finds the valid certificates of a ticket type that have no end of validity.</summary>
public sealed class PassStore(Tables tables)
{
    private const string EndlessSql = """
        FROM tally_certificate
        WHERE campaign = @campaign AND ticket_type = @type AND validity_end IS NULL AND NOT revoked AND NOT erased
        """;

    public ValueTask<long> CountEndlessAsync(string campaign, string type, CancellationToken cancellationToken) =>
        tables.FindAsync<long>($"SELECT count(*) {EndlessSql}", new { campaign, type }, cancellationToken);

    public ValueTask<ImmutableArray<Guid>> ListEndlessAsync(
        string campaign,
        string type,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"SELECT certificate {EndlessSql} LIMIT @limit",
            new
            {
                campaign,
                type,
                limit,
            },
            cancellationToken
        );
}
