namespace Actors.Migrations;

/// <summary>Closes the imports that came before a permit's withdrawal, so that their undo leaves the permit.</summary>
/// <remarks>A withdrawal by 2.1 or earlier left them open, and so did one by a restore.</remarks>
[Step("3.0", "231-permits-withdrawn-imports")]
internal sealed class WithdrawnPermitImportsStep : IStep
{
    public void Run(StoredData data) =>
        data.Update("permit_case", "key", "record, import_id, imported_at", ListChanges(data));

    private static IEnumerable<object?[]> ListChanges(StoredData data)
    {
        var rows = data.Stream(
            "SELECT key, record, import_id, imported_at FROM permit_case WHERE withdrawn AND import_id IS NOT NULL"
        );
        foreach (var row in rows)
        {
            if (row.FindDocument("record") is { } document && CloseImports(document))
            {
                // The columns describe the last import, which stays if it came after the withdrawal.
                yield return document["imports"] is null
                    ? [row["key"], document.ToBytes(), null, null]
                    : [row["key"], document.ToBytes(), row["import_id"], row["imported_at"]];
            }
        }
    }

    /// <returns>Whether the document has changed.</returns>
    private static bool CloseImports(JsonObject document)
    {
        if (document["imports"] is not JsonArray imports)
        {
            return false;
        }

        // An import that replaced nothing has created the permit.
        var withdrawnAt = (DateTimeOffset?)document["withdrawnAt"];
        var steps = imports.OfType<JsonNode>().ToList();
        var count =
            steps.FindLastIndex(step => step["replaced"] is null || (DateTimeOffset?)step["at"] < withdrawnAt) + 1;
        if (count == 0)
        {
            return false;
        }

        document["formerImports"] ??= new JsonArray();
        foreach (var step in steps.Take(count))
        {
            document["formerImports"]!.AsArray().Add(step["importId"]!.DeepClone());
        }

        imports.RemoveRange(0, count);
        if (imports.Count == 0)
        {
            document.Remove("imports");
        }

        return true;
    }
}
