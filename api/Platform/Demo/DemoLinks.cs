using System.Text.Json.Nodes;

namespace Actors.Api.Demo;

/// <summary>
/// The IDs and tokens in the links that the <c>demo</c> command prints. They are random because they act as
/// credentials. They are saved to a file so that every run prints the same links.
/// </summary>
public sealed class DemoLinks
{
    private readonly string _path;
    private readonly JsonObject _values;

    private DemoLinks(string path, JsonObject values)
    {
        _path = path;
        _values = values;
    }

    /// <summary>Reads the file or creates it. Its existence enables the simulators.</summary>
    public static DemoLinks LoadOrCreate(DataOptions data)
    {
        var path = GetPath(data);
        if (!File.Exists(path))
        {
            OwnerOnlyFile.Write(path, "{}"u8.ToArray());
        }

        return new(path, JsonSerializer.Deserialize<JsonObject>(File.ReadAllBytes(path)) ?? []);
    }

    /// <summary>Returns whether the demo command has been run on this data directory.</summary>
    public static bool FileExists(DataOptions data) => File.Exists(GetPath(data));

    /// <summary>Returns a value that an earlier run saved, or null.</summary>
    public T? Find<T>(string name)
        where T : class => _values[name]?.Deserialize<T>();

    /// <summary>Saves a value to the file, which only the current OS user can read.</summary>
    public void Save<T>(string name, T value)
    {
        _values[name] = JsonSerializer.SerializeToNode(value);
        OwnerOnlyFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(_values));
    }

    private static string GetPath(DataOptions data) => Path.Combine(data.FullPath, "demo.json");
}
