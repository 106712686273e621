using Actors.Tallying;

namespace Actors.Printing;

/// <summary>Stores which reader prints its badges at which terminal.</summary>
public sealed class BadgePairingStore(Tables tables, TimeProvider time)
{
    /// <summary>Published when a reader is paired.</summary>
    internal const string SignalName = "badge-pairings";

    /// <summary>
    /// The condition that the terminal and the campaign of the pairing <c>p</c> still exist. It needs the parameter
    /// <c>@now</c>. A pairing ends with either at once, without their deletion having to know about it.
    /// </summary>
    internal static readonly string IsActiveSql = $"""
        EXISTS (SELECT 1 FROM api_token t
          WHERE t.id = p.terminal AND t.revoked_at IS NULL AND (t.expires_at IS NULL OR t.expires_at > @now))
        AND NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle l
          WHERE l.campaign = p.campaign AND l.stage <> {(int)CampaignStage.Open})
        """;

    private const string SelectSql = "SELECT reader, campaign, terminal, format FROM print_badge_pairing p";

    /// <summary>Pairs a reader, or changes its terminal and format.</summary>
    public async Task SaveAsync(BadgePairing pairing, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            $"""
            DELETE FROM print_badge_pairing AS p WHERE p.reader = @Reader AND NOT ({IsActiveSql});
            INSERT INTO print_badge_pairing (reader, campaign, terminal, format, paired_at)
            VALUES (@Reader, @Campaign, @Terminal, @Format, @now)
            ON CONFLICT (reader) DO UPDATE SET terminal = excluded.terminal, format = excluded.format
            """,
            new
            {
                pairing.Reader,
                pairing.Campaign,
                pairing.Terminal,
                pairing.Format,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    public async Task DeleteAsync(Guid reader, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_badge_pairing WHERE reader = @reader",
            new { reader },
            cancellationToken
        );

    /// <summary>Passes a reader's pairing on to its replacement, unless that has its own. Idempotent.</summary>
    public async Task MoveAsync(Guid reader, Guid replacement, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            """
            INSERT INTO print_badge_pairing (reader, campaign, terminal, format, paired_at)
            SELECT @replacement, campaign, terminal, format, paired_at FROM print_badge_pairing WHERE reader = @reader
            ON CONFLICT (reader) DO NOTHING;
            DELETE FROM print_badge_pairing WHERE reader = @reader
            """,
            new { reader, replacement },
            cancellationToken
        );

    public ValueTask<BadgePairing?> FindAsync(Guid reader, CancellationToken cancellationToken) =>
        tables.FindAsync<BadgePairing>(
            $"{SelectSql} WHERE p.reader = @reader AND {IsActiveSql}",
            new { reader, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Lists a campaign's pairings, oldest first.</summary>
    public ValueTask<ImmutableArray<BadgePairing>> ListAsync(string campaign, CancellationToken cancellationToken) =>
        tables.ListAsync<BadgePairing>(
            $"{SelectSql} WHERE p.campaign = @campaign AND {IsActiveSql} ORDER BY p.paired_at, p.reader",
            new { campaign, now = time.GetUtcNow() },
            cancellationToken
        );

    internal ValueTask<bool> HasAnyAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM print_badge_pairing p WHERE {IsActiveSql} LIMIT 1",
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Deletes the pairings whose terminal or campaign is gone.</summary>
    internal async Task DeleteEndedAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"DELETE FROM print_badge_pairing AS p WHERE NOT ({IsActiveSql})",
            new { now = time.GetUtcNow() },
            cancellationToken
        );
}
