using System.Text.Json.Nodes;

namespace Actors.Api.Formats;

/// <summary>
/// Builds a JSON object from flat keys: <c>a/b</c> is the property <c>b</c> of <c>a</c>, and <c>a/0</c> is the first
/// item of the list <c>a</c>. Flat and nested forms can be mixed, but one value never overwrites another.
/// </summary>
/// <param name="invalid">The problem to report if the keys contradict each other.</param>
internal sealed class FlatKeyTree(Problem invalid)
{
    private const int MaxDepth = 64;

    private readonly HashSet<JsonNode> _impliedObjects = new(ReferenceEqualityComparer.Instance);

    public JsonObject Root { get; } = [];

    /// <summary>Returns whether a value is an empty form field.</summary>
    public static bool IsEmpty(JsonNode? value) => value is null || TemplateJson.GetText(value) is "";

    /// <summary>Returns the values in the order of their keys, or null unless all the keys are numbers.</summary>
    public static JsonArray? ToList(JsonObject members)
    {
        var items = new SortedDictionary<int, JsonNode?>();
        foreach (var (key, value) in members)
        {
            var isIndex = int.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out var index);
            if (!isIndex || !items.TryAdd(index, value?.DeepClone()))
            {
                return null;
            }
        }

        return new JsonArray([.. items.Values]);
    }

    /// <exception cref="ProblemException">The path already has another value, or is too long.</exception>
    public void Add(string[] path, JsonNode? value)
    {
        if (path.Length > MaxDepth)
        {
            throw new ProblemException(invalid, Translatable("'{field}' is nested too deeply.", path[0]));
        }

        Add(Root, path, value, path[0]);
    }

    /// <summary>Replaces the objects below a node with lists if flat keys numbered their properties from 0.</summary>
    public void RestoreListsBelow(JsonObject parent)
    {
        foreach (var (name, value) in parent.ToList())
        {
            if (value is not JsonObject child)
            {
                continue;
            }

            RestoreListsBelow(child);
            var isNumbered = Enumerable.Range(0, child.Count).All(index => child.ContainsKey($"{index}"));
            if (_impliedObjects.Contains(child) && isNumbered)
            {
                parent[name] = ToList(child);
            }
        }
    }

    private void Add(JsonObject target, ReadOnlySpan<string> path, JsonNode? value, string field)
    {
        var name = path[0];
        var existing = target[name];
        if (path.Length > 1)
        {
            if (IsEmpty(existing))
            {
                existing = new JsonObject();
                _impliedObjects.Add(existing);
                target[name] = existing;
            }

            Add(existing as JsonObject ?? throw CreateConflict(field), path[1..], value, field);
        }
        else if (existing is JsonObject child && value is JsonObject properties)
        {
            foreach (var (propertyName, propertyValue) in properties)
            {
                Add(child, [propertyName], propertyValue, field);
            }
        }
        else if (IsEmpty(existing))
        {
            target[name] = value?.DeepClone();
        }
        else if (!IsEmpty(value) && !JsonNode.DeepEquals(existing, value))
        {
            throw CreateConflict(field);
        }
    }

    private ProblemException CreateConflict(string field) =>
        new(invalid, Translatable("'{field}' is given twice with different values. Remove one of them.", field));
}
