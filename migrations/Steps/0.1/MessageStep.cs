using System.Security.Cryptography;

namespace Actors.Migrations.FirstFormat;

/// <summary>Computes the messages' fingerprints as 0.1 does, so that a repeated request is still recognised.</summary>
[Step("0.1", "250-messages")]
internal sealed class MessageStep : IStep
{
    public void Run(StoredData data)
    {
        var messages = data.Stream("SELECT id, content, user_id, group_id FROM push_message");
        data.Update(
            "push_message",
            "id",
            "fingerprint",
            messages.Select(row => new[] { row["id"], GetFingerprint(data, row) })
        );
        data.RequestRebuild("message-search");
    }

    private static byte[] GetFingerprint(StoredData data, Row message)
    {
        var content = JsonSerializer.Deserialize<Content>(message.Get<byte[]>("content"), JsonSerializerOptions.Web);
        var user = message.Get<string?>("user_id");
        var group = message.Get<string?>("group_id");
        var users = (user ?? group) is null ? ListUsers(data, message.Get<string>("id")) : [];
        return SHA256.HashData(
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    content,
                    User = user,
                    users,
                    Group = group,
                }
            )
        );
    }

    private static List<string> ListUsers(StoredData data, string message) =>
        [
            .. data.Query(
                    "SELECT users FROM push_message_users WHERE message = @message ORDER BY chunk",
                    new { message }
                )
                .SelectMany(chunk => JsonSerializer.Deserialize<string[]>(chunk.Get<string>("users"))!),
        ];

    /// <summary>The names and the order of the members are part of the fingerprint.</summary>
    private sealed record Content(
        string Origin,
        string Summary,
        string Body,
        string? Url,
        string? Icon,
        string? Image,
        string? Locale,
        Button[] Actions,
        int Ttl,
        int Urgency,
        string? Topic,
        DateTimeOffset? ValidFrom,
        DateTimeOffset? ValidTo
    );

    private sealed record Button(string Action, string Title, string? Url);
}
