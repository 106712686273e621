namespace Actors.Migrations;

/// <summary>Copies the topic of each message from its content to its column.</summary>
[Step("3.0", "741-notifications-topics")]
internal sealed class MessageTopicsStep : IStep
{
    public void Run(StoredData data) =>
        data.Update(
            "push_message",
            "id",
            "topic",
            from row in data.Stream("SELECT id, content FROM push_message")
            let topic = (string?)row.FindDocument("content")?["topic"]
            where topic is not null
            select new[] { row["id"], topic }
        );
}
