using Actors.Webhooks;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Webhooks;

/// <summary>Lists the registered event types in the OpenAPI description of <see cref="WebhookBody.Events"/>.</summary>
internal sealed class WebhookEventsDescription(IEnumerable<WebhookEventType> types) : IOpenApiSchemaTransformer
{
    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.JsonPropertyInfo is { Name: "events" } property && property.DeclaringType == typeof(WebhookBody))
        {
            var names = types.Select(type => type.Name).ToArray();
            var list = names.Length > 1 ? $"{string.Join(", ", names[..^1])} and {names[^1]}" : string.Concat(names);
            schema.Description = $"One or more of {list}.";
        }

        return Task.CompletedTask;
    }
}
