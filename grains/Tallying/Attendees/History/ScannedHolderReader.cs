namespace Actors.Tallying.Attendees;

/// <summary>Finds whose code was scanned in the conflicts of transferred tickets.</summary>
/// <remarks>A conflict moves to the new holder with the ticket's entries, but it says something about a person.</remarks>
internal sealed class ScannedHolderReader(Tables tables, AttendanceStore attendance)
{
    /// <summary>Returns the holders' names by the conflict's event ID. Tickets that had one holder are left out.</summary>
    public async Task<Dictionary<Guid, string>> ReadNamesAsync(
        IReadOnlyList<OpenConflict> conflicts,
        CancellationToken cancellationToken
    )
    {
        var names = new Dictionary<Guid, string>();
        var transferred = await tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_certificate
            WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND holder_id <> ticket_id
            """,
            new { ids = ColumnTypes.ToJson(conflicts.Select(conflict => new { wanted = conflict.CertificateId })) },
            cancellationToken
        );
        if (transferred.IsEmpty)
        {
            return names;
        }

        foreach (var rows in await attendance.ReadRowsAsync(transferred, cancellationToken))
        {
            var history = new AttendeeHistory([.. rows]);
            foreach (
                var row in rows.IntersectBy(conflicts.Select(conflict => conflict.EventId), row => row.Scan.EventId)
            )
            {
                var scanned = history.GetScannedCertificate(row.Scan.EventId);
                if (await FindHoldersLatestAsync(scanned, cancellationToken) is { } held)
                {
                    names[row.Scan.EventId] = held.ReadHolder().GetDisplayName(held.Id, held.Booking?.BuyerName);
                }
            }
        }

        return names;
    }

    private ValueTask<CertificateInfo?> FindHoldersLatestAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"""
            SELECT {CertificateRow.Columns} FROM tally_certificate WHERE certificate = (
              SELECT held.certificate FROM tally_certificate scanned CROSS JOIN tally_certificate held
              WHERE scanned.certificate = @certificate AND {TicketSql.BelongsTo("held", TicketSql.TicketId("scanned"))}
                AND {TicketSql.HolderId("held")} = {TicketSql.HolderId("scanned")}
              ORDER BY {TicketSql.Ordinal("held")} DESC LIMIT 1)
            """,
            new { certificate },
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );
}
