using Json.Schema;

namespace Actors.ApiKit;

/// <summary>An OpenAPI document, as a client would read it.</summary>
public sealed class ApiDocument
{
    private const string SchemaPrefix = "#/components/schemas/";

    private readonly EvaluationOptions _options = new()
    {
        EvaluateAs = SpecVersion.Draft202012,
        RequireFormatValidation = true,
    };
    private readonly Dictionary<JsonNode, JsonSchema> _compiled = [];
    private readonly Lock _lock = new();

    public ApiDocument(JsonNode json)
    {
        Schemas = json["components"]?["schemas"]?.AsObject() ?? [];
        Operations =
        [
            .. from path in json["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            select new ApiOperation(this, operation.Key.ToUpperInvariant(), path.Key, operation.Value!),
        ];
    }

    public JsonObject Schemas { get; }

    public IReadOnlyList<ApiOperation> Operations { get; }

    /// <summary>Returns the schema to which a reference points, or the schema itself.</summary>
    public JsonNode Resolve(JsonNode schema) =>
        schema is JsonObject && (string?)schema["$ref"] is { } target
            ? Schemas[target[SchemaPrefix.Length..]]!
            : schema;

    /// <summary>Returns how a value contradicts one of this document's schemas, or null if it is valid.</summary>
    public string? FindMismatch(JsonNode schema, JsonNode? value)
    {
        // The library builds its constraints during evaluation, which is not thread-safe.
        lock (_lock)
        {
            var compiled = Compile(schema);
            _options.OutputFormat = OutputFormat.Flag;
            if (compiled.Evaluate(value, _options).IsValid)
            {
                return null;
            }

            _options.OutputFormat = OutputFormat.Hierarchical;
            return string.Join(" ", Describe(compiled.Evaluate(value, _options)).Take(5));
        }
    }

    private static IEnumerable<string> Describe(EvaluationResults result) =>
        (result.Errors?.Values ?? [])
            .Select(error => $"At '{result.InstanceLocation}': {error}.")
            .Concat(result.Details.Where(detail => !detail.IsValid).SelectMany(Describe));

    private JsonSchema Compile(JsonNode schema)
    {
        var target = Resolve(schema);
        if (!_compiled.TryGetValue(target, out var compiled))
        {
            var definitions = new JsonObject();
            CopyReferencedSchemas(target, definitions);
            var standalone = target.DeepClone();
            standalone["$defs"] = definitions;
            compiled = JsonSchema.FromText(
                standalone.ToJsonString().Replace(SchemaPrefix, "#/$defs/", StringComparison.Ordinal)
            );
            _compiled[target] = compiled;
        }

        return compiled;
    }

    private void CopyReferencedSchemas(JsonNode? node, JsonObject definitions)
    {
        var children = node switch
        {
            JsonObject members => members.Select(member => member.Value),
            JsonArray items => items,
            _ => [],
        };
        foreach (var child in children.OfType<JsonNode>())
        {
            var target = Resolve(child);
            if (target == child || definitions.TryAdd(target.GetPropertyName(), target.DeepClone()))
            {
                CopyReferencedSchemas(target, definitions);
            }
        }
    }
}
