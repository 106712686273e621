using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Operations;

/// <summary>Lists the registered modules as the values of <see cref="ModuleInfo.Name"/> in OpenAPI.</summary>
internal sealed class ModuleNamesTransformer(IEnumerable<ProductModule> modules) : IOpenApiSchemaTransformer
{
    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.JsonPropertyInfo is { Name: "name" } property && property.DeclaringType == typeof(ModuleInfo))
        {
            schema.Description = "A part of the product that an organisation can switch off.";
            schema.Enum = [.. modules.Select(module => (JsonNode)module.Name)];
        }

        return Task.CompletedTask;
    }
}
