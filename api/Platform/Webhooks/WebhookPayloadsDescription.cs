using System.Net.Mime;
using System.Reflection;
using Actors.Webhooks;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Webhooks;

/// <summary>Describes the request of each event type, in the documents that have the routes for webhooks.</summary>
internal sealed class WebhookPayloadsDescription(IEnumerable<WebhookEventType> types) : IOpenApiDocumentTransformer
{
    private static readonly (string Name, string Description)[] s_headers =
    [
        ("webhook-id", "The event's ID. It stays the same if the event is sent again."),
        ("webhook-timestamp", "When this attempt was signed, in seconds since 1970."),
        ("webhook-signature", "One or two signatures, as Standard Webhooks defines them."),
    ];

    public async Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (!document.Paths.Keys.Any(path => path.StartsWith("/api/webhooks", StringComparison.Ordinal)))
        {
            return;
        }

        document.Webhooks = new Dictionary<string, IOpenApiPathItem>(StringComparer.Ordinal);
        foreach (var type in types)
        {
            var data = await context.GetOrCreateSchemaAsync(type.DataType, cancellationToken: cancellationToken);
            AllowNulls(type.DataType, data);
            document.Webhooks[type.Name] = new OpenApiPathItem
            {
                Operations = new() { [HttpMethod.Post] = Describe(type, data) },
            };
        }
    }

    /// <summary>
    /// ASP.NET Core leaves null out of the schema of an enum or an object, and adds it where a route refers to that schema.
    /// </summary>
    private static void AllowNulls(Type type, IOpenApiSchema schema)
    {
        if (schema.Items is { } items)
        {
            AllowNulls(type.GetElementType() ?? type.GenericTypeArguments[0], items);
        }

        foreach (var property in type.GetProperties())
        {
            var name = JsonNamingPolicy.CamelCase.ConvertName(property.Name);
            if (schema.Properties is not { } members || !members.TryGetValue(name, out var member))
            {
                continue;
            }

            AllowNulls(property.PropertyType, member);
            var isNullable = new NullabilityInfoContext().Create(property).ReadState is NullabilityState.Nullable;
            if (isNullable && (member.Enum is [_, ..] || member.Type?.HasFlag(JsonSchemaType.Null) is not true))
            {
                members[name] = new OpenApiSchema
                {
                    AnyOf = [new OpenApiSchema { Type = JsonSchemaType.Null }, member],
                };
            }
        }
    }

    private static OpenApiOperation Describe(WebhookEventType type, OpenApiSchema data)
    {
        var members = new Dictionary<string, IOpenApiSchema>(StringComparer.Ordinal)
        {
            ["type"] = new OpenApiSchema { Type = JsonSchemaType.String, Const = type.Name },
            ["timestamp"] = new OpenApiSchema { Type = JsonSchemaType.String, Format = "date-time" },
            ["data"] = data,
        };
        var body = new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = members,
            Required = members.Keys.ToHashSet(StringComparer.Ordinal),
        };
        return new()
        {
            OperationId = type.Name,
            Summary = Language.English.Translate(type.Label),
            // An event carries no token. Its signature is one of the headers.
            Security = [],
            Parameters =
            [
                .. s_headers.Select(header => new OpenApiParameter
                {
                    Name = header.Name,
                    Description = header.Description,
                    In = ParameterLocation.Header,
                    Required = true,
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                }),
            ],
            RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal)
                {
                    [MediaTypeNames.Application.Json] = new OpenApiMediaType { Schema = body },
                },
            },
            Responses = new()
            {
                ["2XX"] = new OpenApiResponse
                {
                    Description = "Any other answer is a failure, and the event is sent again.",
                },
            },
        };
    }
}
