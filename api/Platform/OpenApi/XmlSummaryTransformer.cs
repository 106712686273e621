using System.Reflection;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>
/// Describes schemas and parameters with their XML summaries. ASP.NET Core's source generator for this slows down every
/// build, and cannot see the modules from the platform's assembly.
/// </summary>
internal sealed class XmlSummaryTransformer : IOpenApiSchemaTransformer, IOpenApiOperationTransformer
{
    private readonly XmlSummaries _summaries = new();

    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        schema.Description = _summaries.Find(context.JsonTypeInfo.Type) ?? schema.Description;
        if (
            context.JsonPropertyInfo?.AttributeProvider is PropertyInfo { DeclaringType: { } owner } property
            && _summaries.Find(owner, property.Name) is { } summary
        )
        {
            DescribeProperty(schema, summary);
        }

        return Task.CompletedTask;
    }

    /// <summary>Describes the parameters that are bound to properties with <c>[AsParameters]</c>.</summary>
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var bound in context.Description.ParameterDescriptions)
        {
            if (
                bound.ModelMetadata is { ContainerType: { } owner, PropertyName: { } property }
                && operation.Parameters?.FirstOrDefault(item => item.Name == bound.Name) is OpenApiParameter parameter
            )
            {
                parameter.Description = _summaries.Find(owner, property) ?? parameter.Description;
            }
        }

        return Task.CompletedTask;
    }

    private static void DescribeProperty(OpenApiSchema schema, string summary)
    {
        // A schema with an id becomes a shared component, so the property's text belongs on the reference to it.
        if (
            schema.Metadata is { } metadata
            && metadata.TryGetValue("x-schema-id", out var id)
            && id is string { Length: > 0 }
        )
        {
            metadata["x-ref-description"] = summary;
        }
        else
        {
            schema.Description = summary;
        }
    }
}
