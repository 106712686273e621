using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Meetings;

/// <summary>Completes the schemas of the requests that our API shares with <c>/bbb</c>.</summary>
internal sealed class MeetingSchemaTransformer : IOpenApiSchemaTransformer
{
    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.JsonPropertyInfo is { CustomConverter: TrimmingStringConverter } property)
        {
            schema.Type = property.IsSetNullable ? JsonSchemaType.String | JsonSchemaType.Null : JsonSchemaType.String;
        }

        if (context.JsonTypeInfo.Type == typeof(RescheduleRequest))
        {
            // Validation reports a missing start, because its message can show an example.
            schema.Required = new HashSet<string>(["start"], StringComparer.Ordinal);
        }

        return Task.CompletedTask;
    }
}
