namespace Actors.Notifications;

/// <summary>Reads and deletes messages to a list, a group, a topic or everyone, for data-subject requests.</summary>
internal sealed class BulkMessageStore(Tables tables, MessageStore messages, NotificationTotals totals)
{
    private const int BatchSize = 1_000;
    private const int MaxSearchedMessages = 100_000;

    private const string SelectSql =
        "SELECT id, created, content, series FROM push_message WHERE user_id IS NULL AND total <> 1";

    /// <summary>Selects the usual texts of series, which no date need have if each was edited.</summary>
    private const string SelectUsualTextsSql = """
        SELECT s.id, min(m.created) AS created, s.content, s.id AS series
        FROM push_series s JOIN push_message m ON m.series = s.id
        WHERE s.content IS NOT NULL AND m.user_id IS NULL GROUP BY s.id, s.content
        """;

    public ValueTask<ImmutableArray<BulkMessageRow>> ListUsualTextsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<BulkMessageRow>(SelectUsualTextsSql, parameters: null, cancellationToken);

    /// <summary>Returns the usual text of a series if it has this <see cref="BulkMessageRow.GetRecordId"/>.</summary>
    public async Task<BulkMessageRow?> FindUsualTextAsync(string recordId, CancellationToken cancellationToken) =>
        (await ListUsualTextsAsync(cancellationToken)).FirstOrDefault(row => row.GetRecordId() == recordId);

    public async Task EraseUsualTextAsync(BulkMessageRow text, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE push_series SET content = NULL WHERE id = @Id",
            new { text.Id },
            cancellationToken
        );

    public IAsyncEnumerable<BulkMessageRow> ReadNewestAsync(TextFilter filter, CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<BulkMessageRow>(last =>
                tables.ListAsync<BulkMessageRow>(
                    $"""
                    {SelectSql} AND (created, id) < (@created, @id) AND {TextFilter.ToSql(tables, "@filter", "content")}
                    ORDER BY created DESC, id DESC LIMIT {BatchSize}
                    """,
                    new
                    {
                        created = last?.Created ?? DateTimeOffset.MaxValue,
                        id = last?.Id ?? "",
                        filter = filter.Parameter,
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page)
            .Take(MaxSearchedMessages);

    /// <summary>Returns the messages that have this <see cref="BulkMessageRow.GetRecordId"/>, latest first.</summary>
    public async Task<List<BulkMessageRow>> ListAsync(string recordId, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<BulkMessageRow>(
            $"{SelectSql} AND (reference = @key OR series = @key)",
            new { key = recordId.Split('-')[0] },
            cancellationToken
        );
        return [.. rows.Where(row => row.GetRecordId() == recordId).OrderByDescending(row => row.Created)];
    }

    /// <summary>Deletes a batch of a message's deliveries and notifications, and after the last one the message.</summary>
    /// <returns>Whether the message is deleted.</returns>
    public async Task<bool> DeleteBatchAsync(string id, CancellationToken cancellationToken)
    {
        var isInBatch = $"place IN (SELECT place FROM push_delivery WHERE message = @id LIMIT {BatchSize})";
        var delete = new SqlStatement(
            $"""
            DELETE FROM push_delivery WHERE {isInBatch};
            DELETE FROM notification WHERE place IN (
              SELECT place FROM notification WHERE message = @id LIMIT {BatchSize})
            """,
            new { id }
        );
        var deleted = await tables.WriteAsync(
            [totals.CountEnded(DeliveryState.Expired, isInBatch, new { id }), delete],
            cancellationToken
        );
        if (deleted >= BatchSize)
        {
            return false;
        }

        await messages.DeleteAsync([id], cancellationToken);
        return true;
    }
}

/// <summary>A message to several recipients.</summary>
internal sealed record BulkMessageRow(string Id, DateTimeOffset Created, byte[] Content, string? Series)
{
    /// <summary>
    /// Returns the message's reference. The dates of a series that have the same text instead share one ID, so that
    /// they are found and erased together.
    /// </summary>
    public string GetRecordId() =>
        Series is not null && NotificationContentCodec.DecodeOrNull(Content) is { } content
            ? $"{Series}-{TextHash.ToHex($"{Series}\n{content.Summary}\n{content.Body}", bytes: 4)}"
            : PushHistory.GetMessageReference(Id);
}
