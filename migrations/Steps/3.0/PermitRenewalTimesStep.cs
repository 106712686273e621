namespace Actors.Migrations;

/// <summary>
/// Moves the times of renewals from the list of terms into the permits, from which their facts are made.
/// </summary>
[Step("3.0", "621-permits-renewal-times")]
internal sealed class PermitRenewalTimesStep : IStep
{
    public void Run(StoredData data)
    {
        data.Update("permit_case", "key", "record", ListChanges(data));
        data.Execute("ALTER TABLE permit_earlier_term DROP COLUMN renewed_at");
    }

    private static IEnumerable<object?[]> ListChanges(StoredData data)
    {
        var renewals = data.Stream(
                "SELECT key, renewed_at FROM permit_earlier_term WHERE renewed_at IS NOT NULL ORDER BY key, starts"
            )
            .ToLookup(
                row => row.Get<string>("key"),
                row => row.Get<DateTimeOffset>("renewed_at"),
                StringComparer.Ordinal
            );
        var permits = data.Stream(
            """
            SELECT key, record FROM permit_case
            WHERE key IN (SELECT key FROM permit_earlier_term WHERE renewed_at IS NOT NULL)
            """
        );
        foreach (var row in permits)
        {
            if (row.FindDocument("record") is { } document)
            {
                document["renewedAt"] = new JsonArray([.. renewals[row.Get<string>("key")].Select(at => (JsonNode)at)]);
                yield return [row["key"], document.ToBytes()];
            }
        }
    }
}
