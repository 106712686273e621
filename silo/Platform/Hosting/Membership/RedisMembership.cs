using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using StackExchange.Redis;

namespace Actors.Silo.Hosting;

/// <summary>
/// The Redis hash in which Orleans keeps the membership table. It has a version, and one JSON object for each silo.
/// </summary>
internal sealed class RedisMembership(Dictionary<string, string> fields)
{
    public const string VersionField = "Version";
    public const int NoVersion = -1;

    private static readonly JsonSerializerOptions s_entryFormat = new() { Converters = { new AddressConverter() } };

    /// <summary>The table's version, or <see cref="NoVersion"/> if the hash does not exist.</summary>
    public int Version =>
        fields.TryGetValue(VersionField, out var text) ? int.Parse(text, CultureInfo.InvariantCulture) : NoVersion;

    /// <summary>The addresses of the active silos.</summary>
    public HashSet<string> ActiveSilos =>
        [.. Entries.Where(entry => entry.Status is SiloStatus.Active).Select(entry => entry.SiloAddress.ToString())];

    private IEnumerable<MembershipEntry> Entries =>
        fields.Where(pair => pair.Key != VersionField).Select(pair => ParseEntry(pair.Value));

    private HashSet<(SiloAddress, SiloStatus)> LiveSilos =>
        [
            .. Entries
                .Where(entry => entry.Status is not SiloStatus.Dead)
                .Select(entry => (entry.SiloAddress, entry.Status)),
        ];

    public static RedisMembership FromHash(HashEntry[] entries) => new(entries.ToStringDictionary());

    public static RedisMembership FromJson(string? json) =>
        new(JsonSerializer.Deserialize<Dictionary<string, string>>(json ?? "{}")!);

    public HashEntry[] ToHash() => [.. fields.Select(pair => new HashEntry(pair.Key, pair.Value))];

    public string ToJson() => JsonSerializer.Serialize(fields);

    /// <summary>Compares two tables. Heartbeats and the removal of dead silos do not change the version.</summary>
    public bool IsSameAs(RedisMembership other) => Version == other.Version && LiveSilos.SetEquals(other.LiveSilos);

    /// <summary>Returns whether this table continues another one. Orleans keeps dead silos in it for a day.</summary>
    public bool Succeeds(RedisMembership other) => Version > other.Version && other.ActiveSilos.All(fields.ContainsKey);

    /// <summary>Returns the table as Orleans' Redis provider would, with the version as every row's ETag.</summary>
    public MembershipTableData ToTableData()
    {
        var etag = fields[VersionField];
        return new([.. Entries.Select(entry => Tuple.Create(entry, etag))], new TableVersion(Version, etag));
    }

    /// <summary>Adds or replaces a row. Returns null unless <paramref name="version"/> is the next one.</summary>
    public RedisMembership? WithEntry(MembershipEntry entry, int version) =>
        version == Version + 1 ? With(entry, version) : null;

    /// <summary>Changes only the time of a silo's heartbeat. Returns null if the silo has no row.</summary>
    public RedisMembership? WithHeartbeat(MembershipEntry heartbeat)
    {
        if (!fields.TryGetValue(heartbeat.SiloAddress.ToString(), out var json))
        {
            return null;
        }

        var entry = ParseEntry(json);
        entry.IAmAliveTime = heartbeat.IAmAliveTime;
        return With(entry, Version);
    }

    private static MembershipEntry ParseEntry(string json) =>
        JsonSerializer.Deserialize<MembershipEntry>(json, s_entryFormat)!;

    private RedisMembership With(MembershipEntry entry, int version) =>
        new(
            new Dictionary<string, string>(fields, StringComparer.Ordinal)
            {
                [VersionField] = version.ToString(CultureInfo.InvariantCulture),
                [entry.SiloAddress.ToString()] = JsonSerializer.Serialize(entry, s_entryFormat),
            }
        );

    /// <summary>Orleans' Redis provider stores an address as an object with one member.</summary>
    private sealed class AddressConverter : JsonConverter<SiloAddress>
    {
        public override SiloAddress Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => SiloAddress.FromParsableString(JsonNode.Parse(ref reader)![nameof(SiloAddress)]!.GetValue<string>());

        public override void Write(Utf8JsonWriter writer, SiloAddress value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            writer.WriteString(nameof(SiloAddress), value.ToParsableString());
            writer.WriteEndObject();
        }
    }
}
