using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Describes times, enumerations, maps and defaults in the forms that client generators understand.</summary>
internal sealed class ValueSchemaTransformer : IOpenApiSchemaTransformer
{
    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.JsonPropertyInfo?.CustomConverter is TimeConverter)
        {
            schema.Type = JsonSchemaType.String | JsonSchemaType.Null;
            schema.Format = "date-time";
        }

        var type = context.JsonTypeInfo.Type;
        if ((Nullable.GetUnderlyingType(type) ?? type).IsEnum && schema.Enum is { Count: > 0 } values)
        {
            // The schema is shared. A nullable property refers to it as "null or this schema".
            schema.Type = JsonSchemaType.String;
            schema.Enum = [.. values.Where(value => value is not null && !value.IsJsonNullSentinel())];
        }

        var isFreeForm =
            schema.Type?.HasFlag(JsonSchemaType.Object) is true
            && schema is { Properties: null or { Count: 0 }, AdditionalPropertiesAllowed: true };
        if (isFreeForm)
        {
            // Without this, openapi-typescript describes an object that can have no members.
            schema.AdditionalProperties ??= new OpenApiSchema { Description = "Any JSON value." };
        }

        if (context.JsonPropertyInfo is not null)
        {
            // openapi-typescript makes a member with a default mandatory, and Kiota always sends it.
            schema.Default = null;
            schema.Metadata?.Remove("x-ref-default");
        }

        return Task.CompletedTask;
    }
}
