using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Marks a member of a response as required exactly if it is always written.</summary>
/// <remarks>
/// ASP.NET Core marks the members that are needed for reading. That is right only for the schemas that requests use.
/// </remarks>
internal sealed class RequiredMembersTransformer : IOpenApiSchemaTransformer, IOpenApiDocumentTransformer
{
    private const string AlwaysWritten = "always-written";

    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (schema.Properties is { Count: > 0 } described && context.JsonTypeInfo.Properties is { Count: > 0 } members)
        {
            schema.Metadata ??= new Dictionary<string, object>();
            schema.Metadata[AlwaysWritten] = members
                .Where(member => member is { Get: not null, ShouldSerialize: null })
                .Select(member => member.Name)
                .Where(described.ContainsKey)
                .ToHashSet(StringComparer.Ordinal);
        }

        return Task.CompletedTask;
    }

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var inRequests = new HashSet<string>(StringComparer.Ordinal);
        var bodies = document
            .Paths.Values.SelectMany(path => path.Operations?.Values.AsEnumerable() ?? [])
            .SelectMany(operation => operation.RequestBody?.Content?.Values ?? []);
        foreach (var body in bodies)
        {
            CollectReferences(body.Schema, inRequests);
        }

        foreach (var (name, component) in document.Components?.Schemas?.AsEnumerable() ?? [])
        {
            if (
                !inRequests.Contains(name)
                && component is OpenApiSchema { Metadata: { } metadata } schema
                && metadata.TryGetValue(AlwaysWritten, out var members)
            )
            {
                schema.Required = (HashSet<string>)members;
            }
        }

        return Task.CompletedTask;
    }

    private static void CollectReferences(IOpenApiSchema? schema, HashSet<string> names)
    {
        if (schema is null || (schema is OpenApiSchemaReference { Reference.Id: { } name } && !names.Add(name)))
        {
            return;
        }

        IOpenApiSchema?[] children =
        [
            schema.Items,
            schema.AdditionalProperties,
            .. schema.OneOf ?? [],
            .. schema.Properties?.Values ?? [],
        ];
        foreach (var child in children)
        {
            CollectReferences(child, names);
        }
    }
}
