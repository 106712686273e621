namespace Actors.Migrations;

/// <summary>Lets the waiting answers of version 2.0 to a repeated sign-up be sent as they were written.</summary>
/// <remarks>
/// That kind of notice no longer exists, so its ID must not have the form of one that is reviewed. The row's ID stays,
/// because an erasure of the sign-up finds the email by it.
/// </remarks>
[Step("3.0", "053-tallying-repeated-sign-ups")]
internal sealed class RepeatedSignUpConversion : IStep
{
    private const string Kind = ":AlreadySignedUp";

    public void Run(StoredData data)
    {
        var waiting = data.Stream($"SELECT id, payload FROM mail WHERE state = 1 AND id LIKE 'sign-up:%{Kind}:%'");
        data.Update("mail", "id", "payload", waiting.Select(Convert));
    }

    private static object?[] Convert(Row row)
    {
        var payload = row.Get<JsonNode>("payload");
        var mail = payload["Mail"]!;
        mail["Id"] = ((string)mail["Id"]!).Replace($"{Kind}:", $"{Kind}-", StringComparison.Ordinal);
        return [row["id"], payload.ToBytes()];
    }
}
