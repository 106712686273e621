using System.Text.RegularExpressions;

namespace Actors.Notifications;

/// <summary>Stores the public topics.</summary>
public sealed partial class TopicStore(Tables tables)
{
    /// <summary>All topics are shown on one page. The limit also bounds the rows of each device.</summary>
    public const int MaxTopics = 50;

    private const string SelectCountedSql = """
        SELECT id, name, (SELECT count(*) FROM push_topic_device WHERE topic_id = t.id) AS devices FROM push_topic t
        """;

    public ValueTask<ImmutableArray<PublicTopic>> ListAsync(CancellationToken cancellationToken) =>
        ListByNameAsync<PublicTopic>("SELECT id, name FROM push_topic", topic => topic.Name, cancellationToken);

    public ValueTask<ImmutableArray<ListedTopic>> ListWithCountsAsync(CancellationToken cancellationToken) =>
        ListByNameAsync<ListedTopic>(SelectCountedSql, topic => topic.Name, cancellationToken);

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

    /// <summary>Renames a topic, also in the messages that are still to be sent.</summary>
    /// <returns>False if the name is taken or the topic does not exist.</returns>
    public Task<bool> TryRenameAsync(PublicTopic topic, CancellationToken cancellationToken) =>
        TryWriteAsync(
            """
            UPDATE push_topic SET name = @Name, name_key = @key
            WHERE id = @Id AND NOT EXISTS (SELECT 1 FROM push_topic t WHERE t.name_key = @key AND t.id <> @Id);
            UPDATE push_message SET topic_name = @Name
            WHERE audience = @Id AND NOT started AND (series IS NOT NULL OR (NOT done AND due > created))
              AND EXISTS (SELECT 1 FROM push_topic t WHERE t.id = @Id AND t.name = @Name)
            """,
            topic,
            cancellationToken
        );

    /// <summary>Deletes a topic, and ends its scheduled messages in the same transaction.</summary>
    /// <remarks>Subscriptions that a crash leaves are ignored, and go with their devices.</remarks>
    public async Task DeleteAsync(string id, CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.Topics)}
            DELETE FROM push_topic WHERE id = @id;
            {MessageSchedule.BuildEndSql("audience = @id")}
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

    /// <summary>Pads numbers, so that "Zone 2" comes before "Zone 10".</summary>
    private static string GetSortKey(string name) =>
        NameKey.From(NumberRegex().Replace(name, number => number.Value.PadLeft(10, '0')));

    [GeneratedRegex("[0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();

    private async ValueTask<ImmutableArray<T>> ListByNameAsync<T>(
        string sql,
        Func<T, string> getName,
        CancellationToken cancellationToken
    )
    {
        var topics = await tables.ListAsync<T>($"{sql} ORDER BY name_key", parameters: null, cancellationToken);
        return [.. topics.OrderBy(topic => GetSortKey(getName(topic)), StringComparer.Ordinal)];
    }

    private async Task<bool> TryWriteAsync(string sql, PublicTopic topic, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"{tables.AdvisoryLockSql(AdvisoryLock.Topics)} {sql}",
            new
            {
                topic.Id,
                topic.Name,
                key = NameKey.From(topic.Name),
            },
            cancellationToken
        ) > 0;
}
