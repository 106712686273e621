namespace Actors.Tallying.Privacy;

/// <summary>Anonymises or deletes the rows of a closed campaign.</summary>
/// <remarks>
/// Every write is small, so that the scans of other campaigns can be written in between. Every write can be repeated.
/// </remarks>
internal sealed class CampaignErasureStore(Tables tables, TimeProvider time)
{
    public const int BatchSize = 250;

    private const string LogColumns =
        "id, event_id, reader, reader_name, gate, first, displaced, state, conflicts, "
        + "EXISTS (SELECT 1 FROM tally_certificate c "
        + "WHERE c.certificate = tally_event.certificate AND c.campaign <> tally_event.campaign) AS is_foreign";

    private const string NewLogColumns =
        "wanted uuid, new_name text, new_gate text, new_first text, new_displaced text, "
        + "new_state text, new_conflicts text";

    /// <summary>The tables that both erasures empty.</summary>
    private static readonly CampaignTable[] s_personalTables =
    [
        new("tally_barcode", "hash"),
        new("tally_shop", "campaign"),
        new("tally_shop_problem", "order_code"),
        new("tally_shop_ticket", "certificate", IsKeyUnique: true),
        new("tally_shop_scan", "event_id"),
        new("tally_sign_up", "id", IsKeyUnique: true),
        new("tally_message", "id", IsKeyUnique: true),
        new("tally_lost_ticket", "certificate", IsKeyUnique: true),
        new("tally_mailbox_quota", "reset_key", IsKeyUnique: true),
        new("tally_import_journal", "campaign"),
        new("tally_import_batch", "number", IsKeyUnique: true),
        new("tally_bulk_action", "id", IsKeyUnique: true),
        new("tally_bulk_batch", "number", IsKeyUnique: true),
        new("tally_speed_warning", "reader_id"),
        new("tally_dismissed_finding", "finding_id"),
    ];

    /// <summary>The tables that only a deletion empties.</summary>
    private static readonly CampaignTable[] s_otherTables =
    [
        new("tally_attendee", "certificate", IsKeyUnique: true),
        new("tally_entry", "event_id", IsKeyUnique: true),
        new("tally_open_conflict", "certificate"),
        new("tally_walk_in", "certificate", IsKeyUnique: true),
        new("tally_contact", "reader"),
        new("tally_session", "id", IsKeyUnique: true),
        new("tally_sign_up_page", "campaign"),
        new("tally_letter", "campaign"),
        new("tally_import", "campaign"),
        new("import_choices", "campaign"),
        new("tally_data_generation", "campaign"),
    ];

    private string WantedSql => $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}";

    /// <summary>Returns the positions up to which the campaign has been anonymised.</summary>
    public async Task<AttendanceCursor> GetProgressAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.FindAsync<AttendanceCursor>(
            """
            SELECT change_cursor AS change, log_cursor AS position FROM tally_campaign_lifecycle
            WHERE campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        ) ?? new AttendanceCursor(Change: 0, Position: 0);

    public async Task SaveProgressAsync(
        string campaign,
        AttendanceCursor progress,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE tally_campaign_lifecycle SET change_cursor = @Change, log_cursor = @Position
            WHERE campaign = @campaign
            """,
            new
            {
                campaign,
                progress.Change,
                progress.Position,
            },
            cancellationToken
        );

    /// <summary>Returns the erased campaigns to which rows have been written since their erasure.</summary>
    public ValueTask<ImmutableArray<ErasedCampaign>> ListWithNewRowsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<ErasedCampaign>(
            $"""
            SELECT campaign, stage FROM tally_campaign_lifecycle l
            WHERE (stage = {(int)CampaignStage.Anonymised} AND (
                (SELECT max(id) FROM tally_event e WHERE e.campaign = l.campaign) > l.log_cursor
                OR (SELECT max(change) FROM tally_certificate c WHERE c.campaign = l.campaign) > l.change_cursor))
              OR (stage = {(int)CampaignStage.Deleted} AND (
                (SELECT max(id) FROM tally_event e WHERE e.campaign = l.campaign) IS NOT NULL
                OR (SELECT max(change) FROM tally_certificate c WHERE c.campaign = l.campaign) IS NOT NULL
                OR EXISTS (SELECT 1 FROM tally_reader_list r WHERE r.campaign = l.campaign)
                OR EXISTS (SELECT 1 FROM tally_contact t WHERE t.campaign = l.campaign)))
            """,
            parameters: null,
            cancellationToken
        );

    public ValueTask<ImmutableArray<NamedLogRow>> ReadLogAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<NamedLogRow>(
            $"""
            SELECT {LogColumns} FROM tally_event WHERE campaign = @campaign AND id > @after
            ORDER BY id LIMIT {BatchSize}
            """,
            new { campaign, after },
            cancellationToken
        );

    public Task AnonymiseLogAsync(ImmutableArray<NamedLogRow> rows, CancellationToken cancellationToken) =>
        UpdateLogAsync(
            rows,
            row => (row.IsForeign ? row : row.WithoutNamesInState()).WithoutOwnName(),
            cancellationToken
        );

    public async Task DeleteLogAsync(string campaign, long after, long upTo, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_event WHERE campaign = @campaign AND id > @after AND id <= @upTo",
            new
            {
                campaign,
                after,
                upTo,
            },
            cancellationToken
        );

    /// <summary>Anonymises the next certificates, and what the attendee list has copied from their scans.</summary>
    /// <returns>The position of the last one, or null if there are no more.</returns>
    public async Task<long?> AnonymiseCertificatesAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    )
    {
        var rows = await ReadCertificatesAsync(campaign, after, cancellationToken);
        if (rows.IsEmpty)
        {
            return null;
        }

        var ids = ToIdsJson(rows.Select(row => row.Certificate));
        await AnonymiseForeignScansAsync(campaign, ids, cancellationToken);

        // Each changed certificate gets a new position. The attendee list then indexes it again, which also replaces
        // any name that the index had read before this write and stores after it.
        var personal = rows.Where(row => !row.IsErased).Select((row, step) => new { Wanted = row.Certificate, step });
        var personalRows = tables.JsonRowsSql("@personal", "wanted uuid, step int");
        await tables.WriteAsync(
            $"""
            {TallyCounters.Certificates.AdvanceSql};
            {tables.AdvisoryLockSql(AdvisoryLock.TallyLists)}
            UPDATE tally_certificate
            SET {CertificateRow.ErasePersonalDataSql}, barcodes = NULL, erased = TRUE,
              import_baseline = NULL,
              revision = revision + 1, change = ({TallyCounters.Certificates.SelectSql}) - item.step
            FROM {personalRows} WHERE certificate = item.wanted;
            UPDATE tally_attendee
            SET name = '', email = NULL, reference = NULL, name_key = '', surname_key = '', search_key = ''
            WHERE certificate IN (SELECT wanted FROM {personalRows});
            UPDATE tally_attendee SET gate = NULL WHERE certificate IN ({WantedSql}) AND gate IS NOT NULL;
            UPDATE tally_entry SET gate = NULL WHERE certificate IN ({WantedSql}) AND gate IS NOT NULL;
            UPDATE tally_open_conflict SET first_reader_name = @name
            WHERE campaign = @campaign AND certificate IN ({WantedSql})
            """,
            new
            {
                now = LogPositionCounter.GetPositionAt(time.GetUtcNow()),
                count = (long)rows.Length,
                personal = ColumnTypes.ToJson(personal),
                ids,
                campaign,
                name = AnonymousReaders.Name,
            },
            cancellationToken
        );
        return rows[^1].Change;
    }

    /// <summary>Deletes the next certificates, with the rows that can only be found through them.</summary>
    /// <returns>The position of the last one, or null if there are no more.</returns>
    public async Task<long?> DeleteCertificatesAsync(string campaign, long after, CancellationToken cancellationToken)
    {
        var rows = await ReadCertificatesAsync(campaign, after, cancellationToken);
        if (rows.IsEmpty)
        {
            return null;
        }

        var ids = ToIdsJson(rows.Select(row => row.Certificate));
        await AnonymiseForeignScansAsync(campaign, ids, cancellationToken);
        await tables.WriteAsync(
            $"""
            DELETE FROM tally_stay WHERE certificate IN ({WantedSql});
            DELETE FROM tally_replacement WHERE certificate IN ({WantedSql});
            DELETE FROM tally_certificate WHERE certificate IN ({WantedSql})
            """,
            new { ids },
            cancellationToken
        );
        return rows[^1].Change;
    }

    /// <summary>Makes the attendee list discard the batches that it is working on. It starts no new ones.</summary>
    public async Task StopIndexingAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.TallyLists)}
            DELETE FROM tally_attendee_cursor WHERE campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>
    /// Stops the messages, and deletes the next emails from the outbox and the mail queue. A message is deleted with
    /// its last email.
    /// </summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> DeleteMailsAsync(string campaign, CancellationToken cancellationToken)
    {
        const string HasMessages = "SELECT EXISTS (SELECT 1 FROM tally_message WHERE campaign = @campaign)";
        var rows = await tables.ListAsync(
            $"""
            SELECT m.id FROM tally_outbox m WHERE m.campaign = @campaign AND {OutboxSql.IsTicketMail}
            UNION ALL SELECT m.id FROM tally_message l CROSS JOIN tally_outbox m
            WHERE l.campaign = @campaign AND m.message = l.id LIMIT {BatchSize}
            """,
            new { campaign },
            (long wanted) => new { wanted },
            cancellationToken
        );
        if (rows.IsEmpty && !await tables.FindAsync<bool>(HasMessages, new { campaign }, cancellationToken))
        {
            return false;
        }

        var batch = $"FROM tally_outbox WHERE id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted bigint")})";
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.TallyOutbox)}
            UPDATE tally_message SET state = {(int)MessageState.Stopped} WHERE campaign = @campaign;
            DELETE FROM mail WHERE id IN (SELECT mail {batch});
            DELETE {batch};
            DELETE FROM tally_message AS l
            WHERE campaign = @campaign AND NOT EXISTS (SELECT 1 FROM tally_outbox m WHERE m.message = l.id)
            """,
            new { campaign, ids = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
        return true;
    }

    /// <summary>Deletes the next emails about sign-ups from the mail queue.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> DeleteSignUpMailsAsync(string campaign, CancellationToken cancellationToken)
    {
        // A hexadecimal ID follows the prefix.
        var first = SignUpNotice.GetIdPrefix(campaign);
        var deleted = await tables.WriteAsync(
            $"DELETE FROM mail WHERE id IN (SELECT id FROM mail WHERE id > @first AND id < @last LIMIT {BatchSize})",
            new { first, last = $"{first}g" },
            cancellationToken
        );
        return deleted > 0;
    }

    public async Task DeleteReaderAsync(string campaign, Guid reader, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            DELETE FROM tally_reader WHERE reader = @reader;
            DELETE FROM tally_recovery WHERE reader = @reader;
            DELETE FROM tally_reader_list WHERE reader = @reader AND campaign = @campaign
            """,
            new { campaign, reader },
            cancellationToken
        );

    /// <summary>Erases one batch of the rows that the other methods leave.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> EraseOtherRowsAsync(
        string campaign,
        CampaignErasure erasure,
        CancellationToken cancellationToken
    )
    {
        var isDeletion = erasure == CampaignErasure.Deletion;
        foreach (var table in s_personalTables.Concat(isDeletion ? s_otherTables : []))
        {
            if (await DeleteBatchAsync(table, campaign, cancellationToken))
            {
                return true;
            }
        }

        return !isDeletion
            && (
                await AnonymiseWalkInsAsync(campaign, cancellationToken)
                || await DeleteCallOffReasonsAsync(campaign, cancellationToken)
            );
    }

    private static string ToIdsJson(IEnumerable<Guid> ids) => ColumnTypes.ToJson(ids.Select(wanted => new { wanted }));

    private async Task<bool> DeleteBatchAsync(
        CampaignTable target,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        var (table, key, isKeyUnique) = target;

        // Read first, because on SQLite even a write that changes nothing makes scans wait.
        var select = $"SELECT 1 FROM {table} WHERE campaign = @campaign LIMIT 1";
        if (!await tables.FindAsync<bool>(select, new { campaign }, cancellationToken))
        {
            return false;
        }

        // With a needless condition on the campaign, SQLite may read all of the campaign's rows for every batch.
        var inCampaign = isKeyUnique ? "" : "campaign = @campaign AND";
        await tables.WriteAsync(
            $"""
            DELETE FROM {table} WHERE {inCampaign}
              {key} IN (SELECT {key} FROM {table} WHERE campaign = @campaign LIMIT {BatchSize})
            """,
            new { campaign },
            cancellationToken
        );
        return true;
    }

    private async Task<bool> DeleteCallOffReasonsAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_session SET follow_up_text = NULL WHERE campaign = @campaign AND follow_up_text IS NOT NULL",
            new { campaign },
            cancellationToken
        ) > 0;

    private async Task<bool> AnonymiseWalkInsAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_walk_in SET reader_name = @name WHERE certificate IN (
              SELECT certificate FROM tally_walk_in WHERE campaign = @campaign AND reader_name <> @name
              LIMIT {BatchSize})
            """,
            new { campaign, name = AnonymousReaders.Name },
            cancellationToken
        ) > 0;

    private ValueTask<ImmutableArray<ChangeRow>> ReadCertificatesAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ChangeRow>(
            $"""
            SELECT certificate, change, (erased AND barcodes IS NULL AND import_baseline IS NULL) AS is_erased
            FROM tally_certificate WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {BatchSize}
            """,
            new { campaign, after },
            cancellationToken
        );

    /// <summary>
    /// A certificate that was shown at another campaign's door has a row in that campaign's log. The row contains the
    /// certificate's state, and so the names of this campaign's readers.
    /// </summary>
    private async Task AnonymiseForeignScansAsync(string campaign, string ids, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<NamedLogRow>(
            $"SELECT {LogColumns} FROM tally_event WHERE certificate IN ({WantedSql}) AND campaign <> @campaign",
            new { campaign, ids },
            cancellationToken
        );
        await UpdateLogAsync(rows, row => row.WithoutNamesInState(), cancellationToken);
    }

    private async Task UpdateLogAsync(
        ImmutableArray<NamedLogRow> rows,
        Func<NamedLogRow, NamedLogRow> change,
        CancellationToken cancellationToken
    )
    {
        foreach (var batch in rows.Select(change).Except(rows).Chunk(BatchSize))
        {
            var values = batch.Select(row => new
            {
                Wanted = row.EventId,
                NewName = row.ReaderName,
                NewGate = row.Gate,
                NewFirst = row.First,
                NewDisplaced = row.Displaced,
                NewState = row.State,
                NewConflicts = row.Conflicts,
            });
            await tables.WriteAsync(
                $"""
                UPDATE tally_event
                SET reader_name = item.new_name, gate = item.new_gate, first = item.new_first,
                  displaced = item.new_displaced, state = item.new_state, conflicts = item.new_conflicts
                FROM {tables.JsonRowsSql("@rows", NewLogColumns)} WHERE event_id = item.wanted
                """,
                new { rows = ColumnTypes.ToJson(values) },
                cancellationToken
            );
        }
    }

    /// <param name="Key">The column by which the table is deleted in batches.</param>
    /// <param name="IsKeyUnique">Whether a value of that column never occurs in two campaigns.</param>
    private sealed record CampaignTable(string Name, string Key, bool IsKeyUnique = false);

    private sealed record ChangeRow(Guid Certificate, long Change, bool IsErased);
}

internal sealed record ErasedCampaign(string Campaign, CampaignStage Stage);
