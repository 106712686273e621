using System.Runtime.CompilerServices;

namespace Actors.Mail;

/// <summary>Finds a person's emails in the mail queue, and erases them so that they are not queued again.</summary>
public sealed class MailErasureStore(Tables tables, MailStore mails, IEnumerable<UnownedMailKind> unownedKinds)
{
    private const int EraseBatchSize = 500;

    /// <summary>Deletes emails in any state, and keeps them from being queued again.</summary>
    /// <param name="ids">The ids of emails, which cover all their recipients, or the ids of single rows.</param>
    /// <param name="prefixes">Emails whose ids start with one of these texts are erased too.</param>
    public async Task EraseAsync(
        IReadOnlyCollection<string> ids,
        IReadOnlyCollection<string> prefixes,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        // These ids get a tombstone even if they have no row, because their email may be on its way to the queue.
        foreach (var batch in ids.Chunk(EraseBatchSize))
        {
            await ReplaceWithTombstonesAsync(batch, now, cancellationToken);
        }

        var ranges = ids.Select(id => $"{id}>")
            .Concat(prefixes.Where(prefix => prefix.Length > 0))
            .Select(prefix => new { FromId = prefix, ToId = prefix + MailStore.LastCharacter });
        foreach (var batch in ranges.Chunk(EraseBatchSize))
        {
            var json = ColumnTypes.ToJson(batch);
            ImmutableArray<string> found;
            do
            {
                found = await tables.ListAsync<string>(
                    $"""
                    SELECT mail.id FROM {tables.JsonRowsSql("@json", "from_id text, to_id text")} CROSS JOIN mail
                    WHERE mail.id >= item.from_id AND mail.id < item.to_id AND mail.state <> {MailStore.TombstoneState}
                    LIMIT {EraseBatchSize}
                    """,
                    new { json },
                    cancellationToken
                );
                await ReplaceWithTombstonesAsync(found, now, cancellationToken);
            } while (found.Length == EraseBatchSize);
        }
    }

    /// <summary>
    /// Deletes the rows that have one of these addresses in their id, and keeps them from being queued again. An email
    /// that is still queued for another record stays, because people can share an address.
    /// </summary>
    /// <param name="addresses">The addresses as <see cref="MailAddresses.GetKey"/> returns them.</param>
    public async Task EraseByRecipientAsync(
        IReadOnlySet<string> addresses,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        await foreach (var page in ReadPagesAsync(MailAddresses.CreateFilter(addresses), cancellationToken))
        {
            var ids = page.Where(row => addresses.Contains(row.Address))
                .Where(row => row.State is not MailState.Queued || IsUnowned(row.Id))
                .Select(row => row.Id);
            await ReplaceWithTombstonesAsync([.. ids], now, cancellationToken);
        }
    }

    /// <summary>Reads the recipients that may pass a filter, for a data-subject request.</summary>
    /// <remarks>The content of a mailing is not read, because it is large and its recipients have tickets.</remarks>
    public async IAsyncEnumerable<RecordedMail> ReadRecipientsAsync(
        TextFilter filter,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (var page in ReadPagesAsync(filter, cancellationToken))
        {
            foreach (var row in page)
            {
                var isQueued = row.State is MailState.Queued;
                var content =
                    isQueued && row.Mailing.Length == 0 ? await ReadContentAsync(row.Id, cancellationToken) : null;
                yield return new(row.Address, row.LastError)
                {
                    QueuedId = isQueued ? row.Id : null,
                    At = row.NextAttemptAt,
                    Name = content?.To.FirstOrDefault(to => MailAddresses.GetKey(to.Address) == row.Address)?.Name,
                    Subject = content?.Subject,
                };
            }
        }
    }

    private bool IsUnowned(string id) =>
        unownedKinds.Any(kind => id.StartsWith(kind.IdPrefix, StringComparison.Ordinal));

    /// <summary>Reads the rows whose address may pass a filter. It ends the id, so no index finds it.</summary>
    /// <remarks>The queued emails outside mailings are always read, because their content has names.</remarks>
    private async IAsyncEnumerable<ImmutableArray<RecipientRow>> ReadPagesAsync(
        TextFilter filter,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        ImmutableArray<RecipientRow> page = [];
        do
        {
            page = await tables.ListAsync<RecipientRow>(
                $"""
                SELECT id, state, next_attempt_at, last_error, mailing FROM mail
                WHERE id > @after AND state <> {MailStore.TombstoneState}
                  AND ({TextFilter.ToSql(tables, "@filter", "id")}
                    OR (state = {(int)MailState.Queued} AND mailing = ''))
                ORDER BY id LIMIT {EraseBatchSize}
                """,
                new { after = page.LastOrDefault()?.Id ?? "", filter = filter.Parameter },
                cancellationToken
            );
            yield return page;

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        } while (page.Length == EraseBatchSize);
    }

    private async Task<OutgoingMail?> ReadContentAsync(string id, CancellationToken cancellationToken) =>
        (await mails.ReadAsync(id, cancellationToken))?.ReadMail();

    private async Task ReplaceWithTombstonesAsync(
        IReadOnlyCollection<string> ids,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (ids.Count == 0)
        {
            return;
        }

        var tombstones = ids.Where(id => !IsUnowned(id)).Select(id => new { Id = MailStore.GetTombstoneId(id) });
        await tables.WriteAsync(
            $"""
            INSERT INTO mail (id, state, tries, next_attempt_at, payload)
            SELECT item.id, {MailStore.TombstoneState}, 0, @now, @empty FROM {tables.JsonRowsSql(
                "@tombstones",
                "id text"
            )}
            WHERE true ON CONFLICT (id) DO NOTHING;
            DELETE FROM mail WHERE id IN {tables.JsonValuesSql("@ids")}
            """,
            new
            {
                now,
                empty = Array.Empty<byte>(),
                tombstones = ColumnTypes.ToJson(tombstones),
                ids = ColumnTypes.ToJson(ids),
            },
            cancellationToken
        );
    }

    private sealed record RecipientRow(
        string Id,
        MailState State,
        DateTimeOffset NextAttemptAt,
        string? LastError,
        string Mailing
    )
    {
        public string Address => Id[(Id.LastIndexOf('>') + 1)..];
    }
}
