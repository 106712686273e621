using System.Net.Mime;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Completes the parameters and the request body of an operation.</summary>
internal sealed class RequestTransformer : IOpenApiOperationTransformer
{
    public async Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        CorrectQueryParameters(operation);
        AddUnboundParameters(operation, context.Description);
        UnwrapOptionalBody(operation);

        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        foreach (var body in metadata.OfType<RouteDescriptions.UnboundBody>())
        {
            var schema =
                body.Type == typeof(Stream)
                    ? RouteDescriptions.CreateFileSchema()
                    : await context.GetOrCreateSchemaAsync(body.Type, cancellationToken: cancellationToken);
            foreach (var mediaType in body.MediaTypes)
            {
                GetOrAddContent(operation, mediaType).Schema = schema;
            }
        }

        if (metadata.OfType<RouteDescriptions.JsonExample>().LastOrDefault() is { Body: { } example })
        {
            var json = GetOrAddContent(operation, MediaTypeNames.Application.Json);
            json.Example = JsonNode.Parse(example);
            json.Schema ??= ExampleSchema.Infer(json.Example);
        }
    }

    private static void CorrectQueryParameters(OpenApiOperation operation)
    {
        var parameters = operation.Parameters?.OfType<OpenApiParameter>() ?? [];
        foreach (var parameter in parameters.Where(item => item.In is ParameterLocation.Query))
        {
            // A parameter that is bound with [AsParameters] has the name of its C# property.
            parameter.Name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name ?? "");

            // An array that the request omits is bound as an empty one.
            parameter.Required &= parameter.Schema?.Type is not JsonSchemaType.Array;
        }
    }

    /// <summary>ASP.NET Core lists only the parameters that the handler takes as arguments, even in the path.</summary>
    private static void AddUnboundParameters(OpenApiOperation operation, ApiDescription route)
    {
        var unbound = RoutePatternFactory
            .Parse(route.RelativePath ?? "")
            .Parameters.Select(parameter => new RouteDescriptions.UnboundParameter(
                parameter.Name,
                ParameterLocation.Path
            ))
            .Concat(route.ActionDescriptor.EndpointMetadata.OfType<RouteDescriptions.UnboundParameter>());
        foreach (var (name, location, description) in unbound)
        {
            operation.Parameters ??= [];
            if (!operation.Parameters.Any(parameter => parameter.In == location && parameter.Name == name))
            {
                operation.Parameters.Add(
                    new OpenApiParameter
                    {
                        Name = name,
                        In = location,
                        Description = description,
                        Required = location is ParameterLocation.Path,
                        Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                    }
                );
            }
        }
    }

    /// <summary>An optional body is described as "null or T", for which generators create a wrapper type.</summary>
    private static void UnwrapOptionalBody(OpenApiOperation operation)
    {
        foreach (var content in operation.RequestBody?.Content?.Values.OfType<OpenApiMediaType>() ?? [])
        {
            if (content.Schema?.OneOf is [{ Type: JsonSchemaType.Null }, var body])
            {
                content.Schema = body;
            }
        }
    }

    private static OpenApiMediaType GetOrAddContent(OpenApiOperation operation, string mediaType)
    {
        operation.RequestBody ??= new OpenApiRequestBody
        {
            Required = true,
            Content = new Dictionary<string, IOpenApiMediaType>(),
        };
        var content = operation.RequestBody.Content!;
        content.TryAdd(mediaType, new OpenApiMediaType());
        return (OpenApiMediaType)content[mediaType];
    }
}
