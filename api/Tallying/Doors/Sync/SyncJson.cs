namespace Actors.Api.Tallying.Doors;

/// <summary>Reads the optional properties of a sync request and of its scans.</summary>
internal static class SyncJson
{
    public static JsonElement? GetOptionalProperty(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    public static bool IsTrue(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.True;

    public static string? ReadString(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <summary>Reads an optional time, given in seconds since the Unix epoch.</summary>
    public static DateTimeOffset? ReadTime(JsonElement item, string name)
    {
        if (GetOptionalProperty(item, name) is not { } value)
        {
            return null;
        }

        if (value.ValueKind != JsonValueKind.Number || !value.TryGetDouble(out var seconds))
        {
            throw new FormatException($"'{name}' must be a number of seconds.");
        }

        return Times.FromUnixSeconds(seconds);
    }
}
