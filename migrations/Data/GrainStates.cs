namespace Actors.Migrations;

/// <summary>Reads and writes the table <c>grain_state</c> as JSON. A state that was encrypted stays encrypted.</summary>
internal sealed class GrainStates(Database database, IUpgradeHost host)
{
    /// <summary>The Orleans service ID of every release.</summary>
    public const string Service = "actors";

    private const string Keys = "service, grain_type, key_0, key_1, key";
    private const string OfName = $"service = '{Service}' AND grain_type = @name";
    private const string OfKey = $"{OfName} AND key_0 = @key0 AND key_1 = @key1 AND key = @text";

    /// <summary>Streams all states of a name, such as <c>campaign</c>.</summary>
    public IEnumerable<GrainState> List(string name) =>
        database
            .Stream($"SELECT key_0, key_1, key, payload FROM grain_state WHERE {OfName}", new { name })
            .Select(row => Parse(name, row));

    public JsonObject? Find(string name, string key) =>
        database.Query($"SELECT key_0, key_1, key, payload FROM grain_state WHERE {OfKey}", Identify(name, key))
            is [var row]
            ? Parse(name, row).Json
            : null;

    /// <summary>Lets a function change each state of a name, and stores those for which it returns true.</summary>
    public void Update(string name, Func<GrainState, bool> change) =>
        database.Update(
            "grain_state",
            Keys,
            "payload",
            List(name)
                .Where(change)
                .Select(state =>
                    new object[] { Service, name, state.Key0, state.Key1, state.Key, Serialize(name, state) }
                )
        );

    /// <summary>Adds states that do not exist yet.</summary>
    /// <param name="isSecret">Whether to encrypt them if the database has a key.</param>
    public void Insert(string name, IEnumerable<(string Key, JsonObject Json)> states, bool isSecret = false) =>
        database.Insert(
            "grain_state",
            $"{Keys}, payload, version",
            from item in states
            let key = SplitKey(item.Key)
            let state = new GrainState(key.Key0, key.Key1, key.Text, item.Json, isSecret)
            select new object[] { Service, name, state.Key0, state.Key1, state.Key, Serialize(name, state), 1 }
        );

    public void Delete(string name, string key) =>
        database.Execute($"DELETE FROM grain_state WHERE {OfKey}", Identify(name, key));

    private static object Identify(string name, string key)
    {
        var (key0, key1, text) = SplitKey(key);
        return new
        {
            name,
            key0,
            key1,
            text,
        };
    }

    /// <summary>Orleans' ADO.NET provider stores a key that parses as a UUID or as hexadecimal in two numbers.</summary>
    private static (long Key0, long Key1, string Text) SplitKey(string key)
    {
        var id = GrainId.Create("any", key);
        if (id.TryGetGuidKey(out var uuid, out var extension))
        {
            var bytes = uuid.ToByteArray();
            return (BitConverter.ToInt64(bytes, 0), BitConverter.ToInt64(bytes, 8), extension ?? "");
        }

        return id.TryGetIntegerKey(out var number, out extension) ? (0, number, extension ?? "") : (0, 0, key);
    }

    private GrainState Parse(string name, Row row)
    {
        var stored = row.Get<string>("payload");
        var json = host.Unprotect($"state:{name}", stored);
        return new(
            row.Get<long>("key_0"),
            row.Get<long>("key_1"),
            row.Get<string>("key"),
            JsonNode.Parse(json)!.AsObject(),
            IsSecret: json != stored
        );
    }

    private string Serialize(string name, GrainState state) =>
        state.IsSecret ? host.Protect($"state:{name}", state.Json.ToText()) : state.Json.ToText();
}

/// <summary>One grain's state.</summary>
/// <param name="Key">The grain's key, unless it is a number or a UUID, which the two numbers hold instead.</param>
internal sealed record GrainState(long Key0, long Key1, string Key, JsonObject Json, bool IsSecret);
