using Actors.Importing;
using Actors.Webhooks;

namespace Actors.Tallying.Privacy;

/// <summary>Anonymises or deletes the rows of a closed campaign.</summary>
/// <remarks>
/// Every write is small, so that the scans of other campaigns can be written in between. Every write can be repeated.
/// This class decides what to erase, and the areas that own the tables supply the statements.
/// </remarks>
internal sealed class CampaignErasureStore(Tables tables, ImportMemory importMemory, TimeProvider time)
{
    public const int BatchSize = 250;

    private const string LogColumns =
        "id, event_id, reader, reader_name, gate, actor, first, displaced, state, conflicts, "
        + "EXISTS (SELECT 1 FROM tally_certificate c "
        + "WHERE c.certificate = tally_event.certificate AND c.campaign <> tally_event.campaign) AS is_foreign";

    /// <summary>The tables that both erasures empty.</summary>
    private static readonly CampaignTable[] s_personalTables =
    [
        .. EventsErasure.PersonalTables,
        .. TicketingErasure.PersonalTables,
        .. OutboxErasure.PersonalTables,
        .. AttendeesErasure.PersonalTables,
        .. DoorsErasure.PersonalTables,
        .. SourcesErasure.PersonalTables,
        new("tally_lost_ticket", "certificate", isKeyUnique: true),
    ];

    /// <summary>The tables that only a deletion empties.</summary>
    private static readonly CampaignTable[] s_otherTables =
    [
        .. EventsErasure.OtherTables,
        .. TicketingErasure.OtherTables,
        .. OutboxErasure.OtherTables,
        .. AttendeesErasure.OtherTables,
        .. SourcesErasure.OtherTables,
    ];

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
            [EventsErasure.SaveProgress(campaign, progress.Change, progress.Position)],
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
        await tables.WriteAsync([EventsErasure.DeleteLogRange(campaign, after, upTo)], cancellationToken);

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

        var ids = ImmutableArray.CreateRange(rows, row => row.Certificate);
        await AnonymiseForeignScansAsync(campaign, ids, cancellationToken);

        // Each changed certificate gets a new position. The attendee list then indexes it again, which also replaces
        // any name that the index had read before this write and stores after it.
        var personal = rows.Where(row => !row.IsCleared).Select(row => row.Certificate).ToList();
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            [
                TallyCounters.Certificates.Advance(time.GetUtcNow(), rows.Length),
                tables.Lock(AdvisoryLock.TallyLists),
                QueueEvents(TicketWebhookEvents.Erased, campaign, rows.RemoveAll(row => row.Erased), "NOT erased"),
                TicketingErasure.AnonymiseCertificates(tables, personal),
                AttendeesErasure.ClearAttendees(tables, personal),
                AttendeesErasure.AnonymiseScans(tables, campaign, ids),
            ],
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

        var ids = ImmutableArray.CreateRange(rows, row => row.Certificate);
        await AnonymiseForeignScansAsync(campaign, ids, cancellationToken);
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            [
                QueueEvents(TicketWebhookEvents.Deleted, campaign, rows.RemoveAll(row => row.Deleted), "NOT deleted"),
                AttendeesErasure.DeleteStays(tables, ids),
                TicketingErasure.DeleteCertificates(tables, ids),
            ],
            cancellationToken
        );
        return rows[^1].Change;
    }

    /// <summary>
    /// Makes the attendee list discard the batches that it is working on, and takes the campaign out of the totals. The
    /// list starts no new batches.
    /// </summary>
    public async Task StopIndexingAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyLists),
                AttendeesErasure.DeleteCursor(campaign),
                .. TallyTotals.RemoveCampaign(campaign),
            ],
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
        var rows = await tables.ListAsync<long>(
            $"""
            SELECT m.id FROM tally_outbox m WHERE m.campaign = @campaign AND {OutboxSql.IsTicketMail}
            UNION ALL SELECT m.id FROM tally_message l CROSS JOIN tally_outbox m
            WHERE l.campaign = @campaign AND m.message = l.id LIMIT {BatchSize}
            """,
            new { campaign },
            cancellationToken
        );
        if (rows.IsEmpty && !await tables.FindAsync<bool>(HasMessages, new { campaign }, cancellationToken))
        {
            return false;
        }

        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyOutbox),
                OutboxStatements.StopMessages(campaign),
                .. OutboxStatements.Delete(OutboxStatements.SelectRows(tables, rows)),
                OutboxStatements.DeleteEmptyMessages(campaign),
            ],
            cancellationToken
        );
        return true;
    }

    /// <summary>Deletes the next emails about sign-ups from the mail queue.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> DeleteSignUpMailsAsync(string campaign, CancellationToken cancellationToken)
    {
        var delete = MailStatements.DeleteByPrefix(SignUpNotice.GetIdPrefix(campaign), limit: BatchSize);
        return await tables.WriteAsync([delete], cancellationToken) > 0;
    }

    /// <summary>Deletes the next reminders of passes, with their emails and their setting.</summary>
    /// <returns>False if there were none.</returns>
    public async Task<bool> DeletePassRemindersAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(PassReminderStore.EraseBatch(campaign, BatchSize), cancellationToken) > 0;

    public async Task DeleteReaderAsync(string campaign, Guid reader, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [DoorsErasure.DeleteReader(reader), EventsErasure.DeleteReader(campaign, reader)],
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
            // Read first, because on SQLite even a write that changes nothing makes scans wait.
            if (await table.HasRowsAsync(tables, campaign, cancellationToken))
            {
                await tables.WriteAsync([table.DeleteBatch(campaign, BatchSize)], cancellationToken);
                return true;
            }
        }

        if (isDeletion)
        {
            await importMemory.ForgetCampaignAsync(campaign, cancellationToken);
            return false;
        }

        var changed = await tables.WriteAsync(
            [TicketingErasure.AnonymiseWalkIns(campaign, BatchSize), EventsErasure.DeleteCallOffReasons(campaign)],
            cancellationToken
        );
        return changed > 0;
    }

    /// <summary>Returns the statement that reports a change of certificates. It must run before that change.</summary>
    /// <param name="isDueSql">The condition that no other run has made the change since the rows were read.</param>
    private SqlStatement QueueEvents(
        ChangeEventType<TicketIds> type,
        string campaign,
        ImmutableArray<ChangeRow> rows,
        string isDueSql
    )
    {
        var events = new TicketWebhookEvents(Actor.Product.Through(ParentOperation.BulkAction), time.GetUtcNow());
        return WebhookOutbox.Queue(
            tables,
            events.Create(type, rows.Select(row => new TicketIds(row.Certificate, campaign, row.Ticket))),
            new SqlStatement(
                $"SELECT 1 FROM tally_certificate WHERE certificate IN @ids AND {isDueSql}",
                new { ids = tables.SelectIds(rows.Select(row => row.Certificate)) }
            )
        );
    }

    private ValueTask<ImmutableArray<ChangeRow>> ReadCertificatesAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ChangeRow>(
            $"""
            SELECT certificate, {TicketSql.TicketId("c")} AS ticket, change, erased, deleted,
              (erased AND barcodes IS NULL AND import_baseline IS NULL) AS is_cleared
            FROM tally_certificate c WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {BatchSize}
            """,
            new { campaign, after },
            cancellationToken
        );

    /// <summary>
    /// A certificate that was shown at another campaign's door has a row in that campaign's log. The row contains the
    /// certificate's state, and so the names of this campaign's readers.
    /// </summary>
    private async Task AnonymiseForeignScansAsync(
        string campaign,
        ImmutableArray<Guid> ids,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<NamedLogRow>(
            $"""
            SELECT {LogColumns} FROM tally_event
            WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND campaign <> @campaign
            """,
            new { campaign, ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) },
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
            await tables.WriteAsync([EventsErasure.ReplaceNames(tables, batch)], cancellationToken);
        }
    }

    /// <param name="IsCleared">Whether an anonymisation has nothing left to remove from the row.</param>
    private sealed record ChangeRow(
        Guid Certificate,
        Guid Ticket,
        long Change,
        bool Erased,
        bool Deleted,
        bool IsCleared
    );
}

internal sealed record ErasedCampaign(string Campaign, CampaignStage Stage);
