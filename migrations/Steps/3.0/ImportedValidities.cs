namespace Actors.Migrations;

/// <summary>Adds to the undo of an import of 2.0 or 2.1 the validity that the import left.</summary>
/// <remarks>It is taken to be the present one. An undo then puts the former dates back, as it did without it.</remarks>
[Step("3.0", "104-tallying-imported-validity")]
internal sealed class ImportedValidities : IStep
{
    private const int Transfer = 4;

    /// <summary>The result of a transfer is the ticket's next certificate.</summary>
    private const string SelectSql = """
        SELECT c.certificate, c.before_import, c.validity_start, c.validity_end,
          n.certificate AS next, n.validity_start AS next_start, n.validity_end AS next_end
        FROM tally_certificate c LEFT JOIN tally_certificate n
          ON n.ticket_id = coalesce(c.ticket_id, c.certificate) AND n.ordinal = coalesce(c.ordinal, 0) + 1
        WHERE c.import_id IS NOT NULL AND c.before_import IS NOT NULL
        """;

    public void Run(StoredData data) => data.Update("tally_certificate", "certificate", "before_import", Convert(data));

    private static IEnumerable<object?[]> Convert(StoredData data)
    {
        foreach (var row in data.Stream(SelectSql))
        {
            var before = row.Get<JsonObject>("before_import");
            if (before["result_validity"] is not null)
            {
                continue;
            }

            var wasTransferred = (int)before["action"]! == Transfer && row["next"] is not null;
            before["result_validity"] = new JsonObject
            {
                ["start"] = row.Get<DateTimeOffset?>(wasTransferred ? "next_start" : "validity_start"),
                ["end"] = row.Get<DateTimeOffset?>(wasTransferred ? "next_end" : "validity_end"),
            };
            yield return [row["certificate"], before];
        }
    }
}
