namespace Actors.Notifications;

/// <summary>Gives all messages the reference and the search key by which staff find them.</summary>
internal static class MessageSearchRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("message-search", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<MessageRow>(async last =>
            await tables.ListAsync<MessageRow>(
                "SELECT id, content FROM push_message WHERE id > @after ORDER BY id LIMIT @PageSize",
                new { after = last?.Id ?? "", PageSize }
            )
        );
        await foreach (var page in pages)
        {
            var rows = page.Select(row => new
            {
                row.Id,
                Reference = PushHistory.GetMessageReference(row.Id),
                SearchKey = NotificationContentCodec.DecodeOrNull(row.Content) is { } content
                    ? PushHistory.GetSearchKey(content)
                    : "",
            });
            await tables.UpdateAsync("push_message", "id text", "reference text, search_key text", rows);
        }
    }

    private sealed record MessageRow(string Id, byte[] Content);
}
