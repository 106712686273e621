namespace Actors.Notifications;

/// <summary>Stores the public topics.</summary>
public sealed class TopicStore(Tables tables)
{
    /// <summary>All topics are shown on one page. The limit also bounds the rows of each device.</summary>
    public const int MaxTopics = 50;

    private const int AdvisoryLockId = 99;

    private const string SelectCountedSql = """
        SELECT id, name, (SELECT count(*) FROM push_topic_device WHERE topic_id = t.id) AS devices FROM push_topic t
        """;

    public ValueTask<ImmutableArray<PublicTopic>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<PublicTopic>(
            "SELECT id, name FROM push_topic ORDER BY name_key",
            parameters: null,
            cancellationToken
        );

    public ValueTask<ImmutableArray<ListedTopic>> ListWithCountsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<ListedTopic>($"{SelectCountedSql} ORDER BY name_key", parameters: null, cancellationToken);

    public ValueTask<ListedTopic?> FindAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<ListedTopic>($"{SelectCountedSql} WHERE id = @id", new { id }, cancellationToken);

    /// <returns>False if the name is taken or there are too many topics.</returns>
    public Task<bool> TryAddAsync(PublicTopic topic, CancellationToken cancellationToken) =>
        TryWriteAsync(
            $"""
            INSERT INTO push_topic (id, name, name_key) SELECT @Id, @Name, @key
            WHERE (SELECT count(*) FROM push_topic) < {MaxTopics} ON CONFLICT DO NOTHING
            """,
            topic,
            cancellationToken
        );

    /// <returns>False if the name is taken or the topic does not exist.</returns>
    public Task<bool> TryRenameAsync(PublicTopic topic, CancellationToken cancellationToken) =>
        TryWriteAsync(
            """
            UPDATE push_topic SET name = @Name, name_key = @key
            WHERE id = @Id AND NOT EXISTS (SELECT 1 FROM push_topic t WHERE t.name_key = @key AND t.id <> @Id)
            """,
            topic,
            cancellationToken
        );

    /// <summary>Deletes a topic. Subscriptions that a crash leaves are ignored, and go with their devices.</summary>
    public async Task DeleteAsync(string id, CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            """
            UPDATE push_message SET removed_topic = (SELECT name FROM push_topic t WHERE t.id = @id)
            WHERE audience = @id AND removed_topic IS NULL;
            DELETE FROM push_topic WHERE id = @id
            """,
            new { id },
            cancellationToken
        );
        await Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM push_topic_device WHERE topic_id = @id AND device IN (
                  SELECT device FROM push_topic_device WHERE topic_id = @id LIMIT @limit)
                """,
                new { id, limit },
                cancellationToken
            )
        );
    }

    private async Task<bool> TryWriteAsync(string sql, PublicTopic topic, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"{tables.AdvisoryLockSql(AdvisoryLockId)} {sql}",
            new
            {
                topic.Id,
                topic.Name,
                key = NameKey.From(topic.Name),
            },
            cancellationToken
        ) > 0;
}
