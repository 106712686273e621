using Json.Schema;

namespace Actors.ApiKit;

/// <summary>An OpenAPI document, as a client would read it.</summary>
public sealed class ApiDocument
{
    private const string SchemaPrefix = "#/components/schemas/";

    private static readonly EvaluationOptions s_verdict = new() { RequireFormatValidation = true };
    private static readonly EvaluationOptions s_details = new()
    {
        RequireFormatValidation = true,
        OutputFormat = OutputFormat.Hierarchical,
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
    public string? FindMismatch(JsonNode schema, JsonElement value)
    {
        JsonSchema compiled;
        lock (_lock)
        {
            compiled = Compile(schema);
        }

        return compiled.Evaluate(value, s_verdict).IsValid
            ? null
            : string.Join(" ", Describe(compiled.Evaluate(value, s_details)).Take(5));
    }

    private static IEnumerable<string> Describe(EvaluationResults result) =>
        (result.Errors ?? [])
            .Select(error => $"At '{result.InstanceLocation}': {error.Value}.")
            .Concat((result.Details ?? []).Where(detail => !detail.IsValid).SelectMany(Describe));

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
                standalone.ToJsonString().Replace(SchemaPrefix, "#/$defs/", StringComparison.Ordinal),
                new BuildOptions { Dialect = Dialect.Draft202012, SchemaRegistry = new() }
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
