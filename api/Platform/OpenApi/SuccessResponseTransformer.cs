using System.Net.Mime;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Net.Http.Headers;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Adds files, examples and the Location header to the successful responses of an operation.</summary>
internal sealed class SuccessResponseTransformer : IOpenApiOperationTransformer
{
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var responses = operation.Responses ??= [];
        foreach (var mediaType in metadata.OfType<RouteDescriptions.FileResponse>().SelectMany(file => file.MediaTypes))
        {
            GetOrAddContent(responses, mediaType).Schema = RouteDescriptions.CreateFileSchema();
        }

        if (metadata.OfType<RouteDescriptions.JsonExample>().LastOrDefault() is { Response: { } example })
        {
            var json = GetOrAddContent(responses, MediaTypeNames.Application.Json);
            json.Example = JsonNode.Parse(example);
            json.Schema ??= new OpenApiSchema { Type = JsonSchemaType.Object };
        }

        if (context.DocumentName is not ApiDocs.ForeignProtocols)
        {
            RequireLocation(responses, "201", "The URL of the new resource.");
            RequireLocation(responses, "202", "The URL that reports the status of the work.");
        }

        return Task.CompletedTask;
    }

    private static OpenApiMediaType GetOrAddContent(OpenApiResponses responses, string mediaType)
    {
        responses.TryAdd("200", new OpenApiResponse { Description = "OK" });
        var response = (OpenApiResponse)responses["200"];
        response.Content ??= new Dictionary<string, IOpenApiMediaType>();
        response.Content.TryAdd(mediaType, new OpenApiMediaType());
        return (OpenApiMediaType)response.Content[mediaType];
    }

    private static void RequireLocation(OpenApiResponses responses, string status, string description)
    {
        if (responses.GetValueOrDefault(status) is OpenApiResponse response)
        {
            response.Headers ??= new Dictionary<string, IOpenApiHeader>();
            response.Headers[HeaderNames.Location] = new OpenApiHeader
            {
                Description = description,
                Required = true,
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            };
        }
    }
}
