using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>
/// Writes the records of prints and their totals. <see cref="SaveAsync"/> is the only place that charges sheets.
/// </summary>
public sealed class PrintLedger(Tables tables, Totals totals, TimeProvider time)
{
    /// <summary>Stores the name under which reports show a terminal, also after its removal.</summary>
    public async Task RenameTerminalAsync(string terminal, string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync([Totals.Name(PrintMeasures.ByTerminal.Kind, terminal, name)], cancellationToken);

    /// <summary>Adds the records of new prints, which then hold their sheets.</summary>
    /// <remarks>It replaces a record without sheets, which an interrupted attempt or an earlier refusal left.</remarks>
    internal async Task AddAsync(IEnumerable<PrintRecord> prints, CancellationToken cancellationToken)
    {
        SqlStatement[] statements = [.. prints.SelectMany(Insert)];
        if (statements.Length > 0)
        {
            await tables.WriteAsync(statements, cancellationToken);
        }
    }

    /// <summary>
    /// Stores the prints that have changed. Their use of a release, their refund, their file's row in the list, the
    /// totals and their webhook events follow in the same transaction. Only the prints' terminal may call it.
    /// </summary>
    internal async Task SaveAsync(
        IEnumerable<(PrintRecord Before, PrintRecord After)> prints,
        CancellationToken cancellationToken
    )
    {
        // The order keeps two terminals from locking the same files in opposite orders.
        var changes = prints.Where(print => print.Before != print.After).OrderBy(print => print.After.File).ToList();
        if (changes.Count == 0)
        {
            return;
        }

        WebhookEvent[] events =
        [
            .. changes
                .Where(print => !IsAnnounced(print.Before) && IsAnnounced(print.After))
                .Select(print => PrintWebhookEvents.FromPrint(print.After)),
        ];
        var names = await ListNamesAsync(
            [
                .. changes
                    .Where(print => print is { Before.Sheets: 0, After.Sheets: > 0 })
                    .Select(print => print.After.Id),
            ],
            cancellationToken
        );
        var isCharged = changes.Exists(print => IsCharged(print.Before, print.After));
        await tables.WriteAndSignalAsync(
            events.Length > 0 ? [WebhookOutbox.SignalName] : [],
            [
                isCharged ? tables.Lock(AdvisoryLock.PrintTotals) : SqlStatement.None,
                WebhookOutbox.Queue(tables, events),
                .. changes.SelectMany(print => Update(print.Before, print.After)),
                .. names.Select(name => name.Save()),
            ],
            cancellationToken
        );
    }

    /// <summary>Gives the sheets of a print back, including any that are reported later. Idempotent.</summary>
    /// <remarks>The released sheets return to the file's release, so that they cannot be spent on another file.</remarks>
    internal async Task RefundAsync(Guid id, CancellationToken cancellationToken)
    {
        var refund = new SqlStatement(
            """
            UPDATE print_fact SET is_refunded = TRUE WHERE id = @id AND member IS NOT NULL;
            INSERT INTO print_grant (id, member, at, sheets)
            SELECT id, member, @now, sheets - released FROM print_fact WHERE id = @id AND member IS NOT NULL
            ON CONFLICT (member, id) DO NOTHING
            """,
            new { id, now = time.GetUtcNow() }
        );
        await tables.WriteAsync(
            [tables.Lock(AdvisoryLock.PrintTotals), .. PrintTotalsSql.Recount(id, refund)],
            cancellationToken
        );
    }

    /// <summary>Removes the member IDs from the prints before a time, and deletes those that had no sheet.</summary>
    internal async Task AnonymiseOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var lastDay = await tables.FindAsync<int?>(
            "SELECT max(day) FROM print_fact WHERE member IS NOT NULL AND at < @before AND sheets > 0",
            new { before },
            cancellationToken
        );
        await tables.WriteAsync([PrintLog.MarkMembersIncomplete(lastDay)], cancellationToken);
        await WriteInBatchesAsync("DELETE FROM print_fact", "sheets = 0 AND phase > 0");
        await WriteInBatchesAsync("UPDATE print_fact SET member = NULL", "member IS NOT NULL");

        Task WriteInBatchesAsync(string change, string condition) =>
            Tables.DeleteInBatchesAsync(limit =>
                tables.WriteAsync(
                    $"{change} WHERE place IN (SELECT place FROM print_fact WHERE {condition} AND at < @before LIMIT @limit)",
                    new { before, limit },
                    cancellationToken
                )
            );
    }

    /// <summary>A print has one event, so it waits until no correction is expected.</summary>
    private static bool IsAnnounced(PrintRecord print) => print is { Phase: >= PrintPhase.Assumed, Sheets: > 0 };

    private static bool IsCharged(PrintRecord before, PrintRecord after) => before.Sheets > 0 || after.Sheets > 0;

    private async Task<ImmutableArray<DimensionName>> ListNamesAsync(Guid[] prints, CancellationToken cancellationToken)
    {
        if (prints.Length == 0)
        {
            return [];
        }

        return await tables.ListAsync<DimensionName>(
            PrintTotalsSql.SelectNames($"id IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")})"),
            new { rows = ColumnTypes.ToJson(prints.Select(id => new { id })) },
            cancellationToken
        );
    }

    private IEnumerable<SqlStatement> Insert(PrintRecord print)
    {
        yield return new(
            $"""
            DELETE FROM print_fact WHERE id = @Id AND sheets = 0;
            INSERT INTO print_fact (id, file, member, terminal, job, ordinal, options, ordered, queued_at, at, state,
              phase, reason, held, sheets, changed_at, day, group_id)
            VALUES (@Id, @File, @Member, @Terminal, @Job, @Ordinal, @options, @Ordered, @QueuedAt, @At, @state,
              @phase, @Reason, @Held, 0, @QueuedAt, @day, {PrintGroups.SelectSql("@Member")})
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                print.Id,
                print.File,
                print.Member,
                print.Terminal,
                print.Job,
                print.Ordinal,
                options = print.Options is null ? null : ColumnTypes.ToJson(print.Options),
                print.Ordered,
                print.QueuedAt,
                print.At,
                day = totals.GetDay(print.At).DayNumber,
                state = (int)print.State,
                phase = (int)print.Phase,
                print.Reason,
                print.Held,
            }
        );
        if (print.IsOpen)
        {
            yield return PrintFileList.StartPrint(print);
            yield return PrintFileList.ShowLatestPrint(print.File);
        }
    }

    private IEnumerable<SqlStatement> Update(PrintRecord before, PrintRecord print)
    {
        // New sheets use the file's release first. The first statement only locks it, so that two terminals cannot use
        // the same sheets.
        var update = new SqlStatement(
            $"""
            UPDATE print_release SET sheets = sheets WHERE file = @File;
            UPDATE print_fact SET job = @Job, at = @At, state = @state, phase = @phase, reason = @reason,
              fault = @fault, sheet = @Sheet, held = @Held, sheets = @Sheets,
              day = CASE WHEN at = @At THEN day ELSE @day END,
              changed_at = CASE WHEN state = @state THEN changed_at ELSE @now END,
              released = CASE
                WHEN @Sheets < released THEN @Sheets
                WHEN @Sheets <= sheets THEN released
                ELSE released + coalesce((
                  SELECT CASE WHEN unused < @Sheets - print_fact.sheets THEN unused ELSE @Sheets - print_fact.sheets END
                  FROM (SELECT sheets - {JobReleaseStore.UsedSql} AS unused FROM print_release WHERE file = @File) AS own
                ), 0) END
            WHERE id = @Id;
            UPDATE print_grant SET sheets = (SELECT fact.sheets - fact.released FROM print_fact fact WHERE fact.id = @Id)
            WHERE member = @Member AND id = @Id
            """,
            new
            {
                print.Id,
                print.File,
                print.Member,
                print.Job,
                print.At,
                day = totals.GetDay(print.At).DayNumber,
                state = (int)print.State,
                phase = (int)print.Phase,
                reason = print.Reason is null ? null : ColumnText.Truncate(print.Reason),
                fault = print.Fault is null ? null : ColumnText.Truncate(print.Fault),
                print.Sheet,
                print.Held,
                print.Sheets,
                now = time.GetUtcNow(),
            }
        );
        var statements = IsCharged(before, print) ? PrintTotalsSql.Recount(print.Id, update) : [update];
        var isShownAsBefore =
            (before.State, before.Reason, before.Phase, before.Job)
            == (print.State, print.Reason, print.Phase, print.Job);
        return isShownAsBefore ? statements : statements.Append(PrintFileList.ShowLatestPrint(print.File));
    }
}
