using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>
/// Describes the body of a route that parses its JSON without model binding, so that a generated client can send it.
/// </summary>
/// <remarks>The schema has only the properties of the example. It requires none of them, and allows others.</remarks>
internal static class ExampleSchema
{
    public static OpenApiSchema Infer(JsonNode? example) =>
        example?.GetValueKind() switch
        {
            JsonValueKind.Object => new()
            {
                Type = JsonSchemaType.Object,
                Properties = example
                    .AsObject()
                    .ToDictionary(property => property.Key, IOpenApiSchema (property) => Infer(property.Value)),
            },
            JsonValueKind.Array => new()
            {
                Type = JsonSchemaType.Array,
                Items = Infer(example.AsArray().FirstOrDefault()),
            },
            JsonValueKind.String => new() { Type = JsonSchemaType.String },
            JsonValueKind.True or JsonValueKind.False => new() { Type = JsonSchemaType.Boolean },
            JsonValueKind.Number when example.AsValue().TryGetValue(out long _) => new()
            {
                Type = JsonSchemaType.Integer,
                Format = "int64",
            },
            JsonValueKind.Number => new() { Type = JsonSchemaType.Number, Format = "double" },
            _ => new(),
        };
}
