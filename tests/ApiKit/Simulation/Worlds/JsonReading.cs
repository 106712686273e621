namespace Actors.ApiKit.Simulation;

/// <summary>Reads the properties of a JSON object. A missing one is empty, false, zero or null.</summary>
internal static class JsonReading
{
    public static string Text(this JsonNode node, string name) => node[name]?.ToString() ?? "";

    public static bool Flag(this JsonNode node, string name) => (bool?)node[name] is true;

    public static int Number(this JsonNode node, string name) => (int?)node[name] ?? 0;

    public static DateTimeOffset? Time(this JsonNode node, string name) => (DateTimeOffset?)node[name];

    public static List<JsonNode> Items(this JsonNode node, string name) =>
        [.. node[name]?.AsArray().OfType<JsonNode>() ?? []];
}
