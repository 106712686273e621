using System.Text.Json.Nodes;
using StackExchange.Redis;

namespace Actors.Silo.Hosting;

/// <summary>
/// The Redis hash in which Orleans keeps the membership table. It has a version, and one JSON object for each silo.
/// </summary>
internal sealed class RedisMembership(Dictionary<string, string> fields)
{
    public const string VersionField = "Version";
    public const int NoVersion = -1;

    /// <summary>The table's version, or <see cref="NoVersion"/> if the hash does not exist.</summary>
    public int Version =>
        fields.TryGetValue(VersionField, out var text) ? int.Parse(text, CultureInfo.InvariantCulture) : NoVersion;

    /// <summary>The addresses of the active silos.</summary>
    public HashSet<string> ActiveSilos =>
        [.. fields.Where(pair => pair.Key != VersionField && IsActive(pair.Value)).Select(pair => pair.Key)];

    public static RedisMembership FromHash(HashEntry[] entries) => new(entries.ToStringDictionary());

    public static RedisMembership FromJson(string? json) =>
        new(JsonSerializer.Deserialize<Dictionary<string, string>>(json ?? "{}")!);

    public HashEntry[] ToHash() => [.. fields.Select(pair => new HashEntry(pair.Key, pair.Value))];

    public string ToJson() => JsonSerializer.Serialize(fields);

    /// <summary>Compares two tables. Heartbeats and the removal of dead silos do not change the version.</summary>
    public bool IsSameAs(RedisMembership other) => Version == other.Version && ActiveSilos.SetEquals(other.ActiveSilos);

    /// <summary>Returns whether this table continues another one. Orleans keeps dead silos in it for a day.</summary>
    public bool Succeeds(RedisMembership other) => Version > other.Version && other.ActiveSilos.All(fields.ContainsKey);

    private static bool IsActive(string entry) =>
        Enum.Parse<SiloStatus>(JsonNode.Parse(entry)![nameof(MembershipEntry.Status)]!.ToString()) is SiloStatus.Active;
}
