namespace Actors.Migrations;

/// <summary>Copies the expiry of the messages of 2.0 and earlier from their content to its column.</summary>
[Step("3.0", "220-notifications-expiry")]
internal sealed class MessageExpiryStep : IStep
{
    public void Run(StoredData data) =>
        data.Update(
            "push_message",
            "id",
            "valid_to",
            from row in data.Stream("SELECT id, content FROM push_message WHERE valid_to IS NULL")
            let validTo = (DateTimeOffset?)row.FindDocument("content")?["validTo"]
            where validTo is not null
            select new[] { row["id"], validTo }
        );
}
