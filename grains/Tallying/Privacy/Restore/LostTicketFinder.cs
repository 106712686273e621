namespace Actors.Tallying.Privacy;

/// <summary>Fills the list of lost tickets in a backup that is being restored.</summary>
internal static class LostTicketFinder
{
    private const string IsLostSql = "certificate NOT IN (SELECT certificate FROM main.tally_certificate)";

    /// <summary>An erasure or the end of a campaign may have been requested, but not yet carried out.</summary>
    private static readonly string s_deleteErasedSql = $"""
        WITH erased AS (SELECT unhex(record_id, '-') AS id FROM erasure WHERE kind = '{ErasureKeys.AttendeeKind}')
        DELETE FROM tally_lost_ticket
        WHERE certificate IN (SELECT id FROM erased) OR (replaces IN (SELECT id FROM erased) AND NOT is_transfer)
          OR certificate IN (SELECT certificate FROM replaced.tally_certificate WHERE holder_id IN (
            SELECT {TicketSql.HolderId("c")} FROM replaced.tally_certificate c
            WHERE c.certificate IN (SELECT id FROM erased)))
          OR campaign IN (SELECT campaign FROM replaced.tally_campaign_lifecycle
            WHERE stage > {(int)CampaignStage.Open})
        """;

    /// <summary>Lists the valid tickets that only the replaced database has, and returns their number.</summary>
    public static async Task<int> ListAsync(RestoreComparison comparison)
    {
        var replacements = await comparison.ListAsync<ReplacementRow>(
            $"""
            SELECT kept.certificate, lost.certificate AS replacement,
              {TicketSql.HolderId("kept")} <> lost.holder_id AS is_transfer
            FROM replaced.tally_certificate lost CROSS JOIN main.tally_certificate kept
            WHERE {TicketSql.Precedes("kept", "lost")} ORDER BY is_transfer, {TicketSql.Ordinal("kept")}
            """
        );
        var predecessors = replacements.ToLookup(row => row.Replacement);
        var rows = await comparison.ListAsync<CertificateRow>(
            $"""
            SELECT {CertificateRow.Columns} FROM replaced.tally_certificate
            WHERE NOT revoked AND NOT erased AND {IsLostSql}
            """
        );
        var tickets = rows.Select(row => comparison.DecodeOrNull(row.ToCertificate)).OfType<CertificateInfo>();
        await comparison.ExecuteAsync(
            $"""
            INSERT OR REPLACE INTO tally_lost_ticket (certificate, {LostTicketStore.ValueColumns})
            VALUES (@Id, @Campaign, @name, @nameKey, @email, @Type, unhex(@replaces), @isTransfer, @now, @isBuyersEmail)
            """,
            tickets.Select(ticket => ToRow(ticket, predecessors[ticket.Id].FirstOrDefault(), comparison.Now))
        );

        // The list of an earlier restore is not in the backup either.
        await comparison.ExecuteAsync(
            $"""
            INSERT OR IGNORE INTO tally_lost_ticket (certificate, {LostTicketStore.ValueColumns})
            SELECT certificate, {LostTicketStore.ValueColumns} FROM replaced.tally_lost_ticket WHERE {IsLostSql};
            {s_deleteErasedSql}
            """
        );
        return await CountAsync(comparison, "TRUE");
    }

    /// <summary>Counts those of the tickets that <see cref="ListAsync"/> has found whose old code is revoked.</summary>
    public static Task<int> CountReplacementsAsync(RestoreComparison comparison) =>
        CountAsync(comparison, "replaces IS NOT NULL");

    private static async Task<int> CountAsync(RestoreComparison comparison, string condition)
    {
        var counts = await comparison.ListAsync<int>(
            $"""
            SELECT count(*) FROM tally_lost_ticket
            WHERE {condition} AND {IsLostSql} AND certificate IN (SELECT certificate FROM replaced.tally_certificate)
            """
        );
        return counts[0];
    }

    private static object ToRow(CertificateInfo ticket, ReplacementRow? predecessor, DateTimeOffset now)
    {
        var name = ticket.Name;
        var owner = TicketOwner.From(ticket);
        var goesToBuyer = owner.Recipient.Equals(ticket.Booking?.BuyerEmail, StringComparison.OrdinalIgnoreCase);
        return new
        {
            ticket.Id,
            ticket.Campaign,
            name,
            nameKey = NameKey.From(name),
            email = ticket.Recipient,
            ticket.Type,
            replaces = predecessor?.Certificate.ToString("N"),
            isTransfer = predecessor is { IsTransfer: true },
            now,
            // A ticket without a name is listed under its buyer's.
            isBuyersEmail = goesToBuyer && owner is { Name.Length: > 0, IsBuyer: false },
        };
    }

    private sealed record ReplacementRow(Guid Certificate, Guid Replacement, bool IsTransfer);
}
