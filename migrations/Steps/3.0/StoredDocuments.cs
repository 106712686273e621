namespace Actors.Migrations;

/// <summary>Reads the JSON columns in which Actors tolerates damage.</summary>
internal static class StoredDocuments
{
    /// <summary>Returns null for a damaged document, which must not keep all the others from being upgraded.</summary>
    public static JsonObject? FindDocument(this Row row, string column)
    {
        try
        {
            return row.Get<JsonNode?>(column) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
