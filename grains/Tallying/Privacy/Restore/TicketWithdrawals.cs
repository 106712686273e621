using Actors.Webhooks;

namespace Actors.Tallying.Privacy;

/// <summary>Repeats the later withdrawals of tickets in a backup that is being restored.</summary>
/// <remarks>
/// Each ticket gets a new revision and a new change position, from which phones and the attendee list follow.
/// </remarks>
internal static class TicketWithdrawals
{
    private static readonly Actor s_actor = Actor.Product.Through(ParentOperation.Restore);

    public static async Task<int> KeepRevocationsAsync(RestoreComparison comparison)
    {
        var revoked = await ChangeAsync(
            comparison,
            "(other.revoked AND NOT own.revoked) OR (other.deleted AND NOT own.deleted)",
            (ticket, later) =>
                later.Deleted ? CertificateEdits.Delete(ticket, comparison.Now) : ticket with { Revoked = true }
        );
        await comparison.ExecuteAsync(
            """
            UPDATE tally_certificate SET is_self_cancelled = TRUE
            WHERE certificate IN (SELECT certificate FROM replaced.tally_certificate WHERE is_self_cancelled)
            """
        );
        var added = await AddRevokedAsync(comparison);
        await MarkLostTransfersAsync(comparison);
        return revoked + added;
    }

    /// <summary>Revokes the tickets that a later call-off missed, because they had moved to another session.</summary>
    /// <remarks>It must run before the backup's sessions are called off.</remarks>
    public static Task<int> RevokeInCalledOffSessionsAsync(RestoreComparison comparison) =>
        ChangeAsync(
            comparison,
            """
            NOT own.revoked AND own.session_id IN (
              SELECT id FROM replaced.tally_session WHERE is_called_off
              EXCEPT SELECT id FROM main.tally_session WHERE is_called_off)
            """,
            (ticket, _) => ticket with { Revoked = true }
        );

    public static Task<int> KeepBlocksAsync(RestoreComparison comparison) =>
        ChangeAsync(comparison, "other.blocked AND NOT own.blocked AND NOT own.revoked", (ticket, _) =>
            ticket with
            {
                Blocked = true,
            }
        );

    public static Task<int> KeepRemovedBarcodesAsync(RestoreComparison comparison) =>
        ChangeAsync(comparison, "own.barcodes <> coalesce(other.barcodes, '') AND NOT own.revoked", (ticket, later) =>
        {
            BarcodeHash[] kept = [.. ticket.Barcodes!.Intersect(later.Barcodes ?? [])];
            return kept.Length == ticket.Barcodes!.Length ? ticket : ticket with { Barcodes = kept };
        });

    /// <summary>
    /// Adds the revoked tickets that the backup lacks. An offline phone would otherwise admit their signed codes, and
    /// an import or a replacement would issue the same codes again.
    /// </summary>
    private static async Task<int> AddRevokedAsync(RestoreComparison comparison)
    {
        const string FromSql = """
            FROM replaced.tally_certificate
            WHERE revoked AND certificate NOT IN (SELECT certificate FROM main.tally_certificate)
              AND campaign IN (SELECT slug FROM main.tally_campaign_list)
            """;
        var rows = await comparison.ListAsync<AddedRow>(
            $"SELECT certificate, campaign, {TicketSql.TicketId("tally_certificate")} AS ticket, deleted {FromSql}"
        );
        if (rows.IsEmpty)
        {
            return 0;
        }

        var events = new TicketWebhookEvents(s_actor, comparison.Now);
        var added = rows.ToLookup(row => row.Deleted, row => new TicketIds(row.Certificate, row.Campaign, row.Ticket));
        await QueueAsync(
            comparison,
            [
                .. events.Create(TicketWebhookEvents.Revoked, added[false]),
                .. events.Create(TicketWebhookEvents.Deleted, added[true]),
            ]
        );

        // Its barcodes may belong to another ticket of the backup.
        var columns = $"certificate, {TallyingRestoreKinds.Certificates.Columns}".Replace(
            "barcodes, ",
            "",
            StringComparison.Ordinal
        );
        return await comparison.ExecuteAsync(
            $"""
            INSERT OR IGNORE INTO tally_certificate (change, {columns})
            SELECT @last + 1 - row_number() OVER (), {columns} {FromSql}
            """,
            new { last = await comparison.ReservePositionsAsync(TallyCounters.Certificates, rows.Length) }
        );
    }

    /// <summary>Keeps a ticket transferred although the backup lacks the new holder's certificate.</summary>
    private static Task<int> MarkLostTransfersAsync(RestoreComparison comparison) =>
        comparison.ExecuteAsync(
            $"""
            UPDATE tally_certificate SET is_transfer_lost = TRUE WHERE certificate IN (
              SELECT certificate FROM replaced.tally_certificate WHERE is_transfer_lost
              UNION SELECT kept.certificate FROM replaced.tally_certificate lost CROSS JOIN main.tally_certificate kept
              WHERE {TicketSql.Precedes("kept", "lost")} AND {TicketSql.Ordinal("kept")} = lost.ordinal - 1
                AND {TicketSql.HolderId("kept")} <> lost.holder_id
                AND lost.certificate NOT IN (SELECT certificate FROM main.tally_certificate))
            """
        );

    /// <param name="condition">Selects the tickets, by their rows <c>own</c> and, when replaced, <c>other</c>.</param>
    /// <param name="withdraw">Returns the ticket with the withdrawal of its later version, or else unchanged.</param>
    private static async Task<int> ChangeAsync(
        RestoreComparison comparison,
        string condition,
        Func<CertificateInfo, CertificateInfo, CertificateInfo> withdraw
    )
    {
        var ids = await comparison.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_certificate own JOIN replaced.tally_certificate other USING (certificate)
            WHERE {condition}
            """
        );
        var count = 0;
        foreach (var id in ids)
        {
            var ticket = (await ReadAsync(comparison, "main", id)).ToCertificate();
            var row = await ReadAsync(comparison, "replaced", id);

            // The flags are enough for a revocation, even if the row's JSON is damaged.
            var later = comparison.DecodeOrNull(row.ToCertificate) ?? ticket with { Deleted = row.Deleted };
            var next = withdraw(ticket, later);
            if (!ReferenceEquals(next, ticket))
            {
                // Phones send the lost scans again, and those from before the withdrawal must stay admitted.
                var changedAt = later.GetTermsChangedAt();
                var isKnown = changedAt > ticket.GetTermsChangedAt() && changedAt < comparison.Now;
                next = CertificateEdits.CreateRevision(ticket, next, isKnown ? changedAt : comparison.Now);
                await WriteAsync(
                    comparison,
                    ticket,
                    next with
                    {
                        Revision = Math.Max(next.Revision, row.Revision + 1),
                    }
                );
                count++;
            }
        }

        return count;
    }

    private static async Task<CertificateRow> ReadAsync(RestoreComparison comparison, string database, Guid id)
    {
        var rows = await comparison.ListAsync<CertificateRow>(
            $"SELECT {CertificateRow.Columns} FROM {database}.tally_certificate WHERE certificate = @id",
            new { id }
        );
        return rows[0];
    }

    private static async Task WriteAsync(RestoreComparison comparison, CertificateInfo previous, CertificateInfo next)
    {
        // QR codes for later sessions may have been signed since the backup, so scanners must keep the ticket.
        await comparison.ExecuteAsync(
            $"""
            UPDATE tally_certificate SET change = @change, version = @Version, revision = @Revision, revoked = @Revoked,
              blocked = @Blocked, past_terms = @pastTerms, barcodes = @barcodes, is_as_imported = FALSE,
              signed_until = {CertificateStore.Forever}, first_version = @FirstVersion, withdrawn_at = @withdrawnAt
            WHERE certificate = @Id;
            DELETE FROM tally_barcode
            WHERE certificate = @Id AND hash NOT IN (SELECT value FROM json_each(@hashes))
            """,
            new
            {
                next.Id,
                change = await comparison.ReservePositionsAsync(TallyCounters.Certificates, count: 1),
                next.Version,
                next.Revision,
                next.Revoked,
                next.Blocked,
                next.FirstVersion,
                withdrawnAt = ColumnTypes.ToTicks(next.GetWithdrawalTime()),
                pastTerms = next.PastTerms is null ? null : ColumnTypes.ToJson(next.PastTerms),
                barcodes = BarcodeStore.ToColumnValue(next.Barcodes),
                hashes = ColumnTypes.ToJson((next.Barcodes ?? []).Select(barcode => barcode.Value)),
            }
        );
        if (next.Deleted)
        {
            await DeletePersonalDataAsync(comparison, next.Id);
        }

        if (next.Revoked && !previous.Revoked)
        {
            await LogRevocationAsync(comparison, next);
        }

        await QueueAsync(comparison, new TicketWebhookEvents(s_actor, comparison.Now).FromChange(previous, next));
    }

    private static async Task QueueAsync(RestoreComparison comparison, WebhookEvent[] events)
    {
        if (events.Length > 0)
        {
            await comparison.ExecuteAsync([WebhookOutbox.QueueInBackup(events)]);
        }
    }

    /// <summary>Does what <see cref="TicketDeleter"/> does.</summary>
    private static Task<int> DeletePersonalDataAsync(RestoreComparison comparison, Guid id)
    {
        var erase = new SqlStatement(
            $"""
            UPDATE tally_certificate SET {CertificateRow.ErasePersonalDataSql}, import_baseline = NULL,
              erased = TRUE, deleted = TRUE
            WHERE certificate = @id
            """,
            new { id }
        );
        var emails = new SqlStatement("SELECT id FROM tally_outbox WHERE certificate = @id", new { id });
        return comparison.ExecuteAsync([erase, .. OutboxStatements.Delete(emails)]);
    }

    /// <summary>Appends the row that <see cref="CertificateGrain"/> logs for a revocation.</summary>
    private static async Task LogRevocationAsync(RestoreComparison comparison, CertificateInfo ticket)
    {
        var rows = await comparison.ListAsync<NewestRow>(
            """
            SELECT number, state FROM tally_event WHERE certificate = @Id AND number IS NOT NULL
            ORDER BY number DESC LIMIT 1
            """,
            new { ticket.Id }
        );
        var newest = rows.FirstOrDefault();
        var state = ColumnTypes.FromJsonOrNull<AdmissionState>(newest?.State) ?? AdmissionState.Empty;
        var now = TimeCorrection.TruncateToMicroseconds(comparison.Now);
        var row = new TallyRow(
            ticket.Id,
            (newest?.Number ?? 0) + 1,
            Scan.CreateForStaff(Guid.NewGuid(), ticket.Campaign, TallyEventType.Revoked, now),
            ScanDecisions.None,
            state with
            {
                Revoked = true,
            }
        )
        {
            Actor = s_actor,
        };
        var values = Tables
            .GetColumnNames(TallyLog.ColumnDefinitions)
            .Split(", ")
            .Zip(TallyLog.ToColumnValues(row))
            .ToDictionary(StringComparer.Ordinal);
        values["id"] = await comparison.ReservePositionsAsync(PartitionedLog.Counter, count: 1);
        await comparison.ExecuteAsync(
            $"INSERT INTO tally_event ({string.Join(", ", values.Keys)}) VALUES (@{string.Join(", @", values.Keys)})",
            values
        );
    }

    private sealed record AddedRow(Guid Certificate, string Campaign, Guid Ticket, bool Deleted);

    private sealed record NewestRow(int Number, string? State);
}
