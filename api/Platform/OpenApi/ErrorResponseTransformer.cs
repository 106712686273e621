using System.Net.Mime;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>
/// Adds the errors that follow from an operation's parameters, body and authorization, and gives every error the
/// schema of the route's error format.
/// </summary>
internal sealed class ErrorResponseTransformer : IOpenApiOperationTransformer, IOpenApiDocumentTransformer
{
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var format = metadata.OfType<IErrorFormat>().LastOrDefault();
        var responses = operation.Responses ??= [];
        var declared = responses.Keys.Select(status => int.Parse(status, CultureInfo.InvariantCulture));
        var common = GetCommonStatuses(operation, context.Description.HttpMethod, metadata);
        foreach (var status in declared.Union(common).Where(status => status >= 400).ToList())
        {
            var key = status.ToString(CultureInfo.InvariantCulture);
            var content = responses.GetValueOrDefault(key)?.Content ?? new Dictionary<string, IOpenApiMediaType>();

            // ProducesProblem declares ASP.NET Core's schema. Any other body that the route declares stays.
            var isProblem = content.Remove(MediaTypeNames.Application.ProblemJson) || content.Count == 0;
            if (isProblem || common.Contains(status))
            {
                var mediaType = format is null
                    ? MediaTypeNames.Application.ProblemJson
                    : MediaTypeNames.Application.Json;
                content.TryAdd(mediaType, new OpenApiMediaType { Schema = AddSchema(context, format, status) });
            }

            responses[key] = new OpenApiResponse
            {
                Description = ReasonPhrases.GetReasonPhrase(status),
                Content = content,
            };
        }

        return Task.CompletedTask;
    }

    /// <summary>Removes ASP.NET Core's problem schemas, which no response uses any more.</summary>
    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        document.Components?.Schemas?.Remove(nameof(ProblemDetails));
        document.Components?.Schemas?.Remove(nameof(HttpValidationProblemDetails));
        return Task.CompletedTask;
    }

    private static HashSet<int> GetCommonStatuses(OpenApiOperation operation, string? method, IList<object> metadata)
    {
        HashSet<int> statuses = [500, 503];
        var parameters = operation.Parameters ?? [];

        // Even a write without parameters refuses an unknown one.
        if (parameters.Count > 0 || method is not "GET")
        {
            statuses.Add(400);
        }

        if (
            parameters.Any(parameter => parameter.In is ParameterLocation.Path)
            || metadata.OfType<RequiredModule>().Any()
        )
        {
            statuses.Add(404);
        }

        if (operation.RequestBody is not null)
        {
            statuses.UnionWith([400, 408, 413, 415]);
        }

        if (operation.Security?.Count > 0)
        {
            statuses.UnionWith([401, 403, 429]);
        }

        return statuses;
    }

    private static OpenApiSchemaReference AddSchema(
        OpenApiOperationTransformerContext context,
        IErrorFormat? format,
        int status
    )
    {
        var (name, schema) = format switch
        {
            not null => (format.Schema.Name, CreateForeignSchema(format.Schema)),
            _ when status is 400 && context.DocumentName is not ApiDocs.ForeignProtocols => (
                "ValidationProblem",
                CreateValidationSchema()
            ),
            _ => ("Problem", CreateProblemSchema()),
        };
        context.Document!.AddComponent(name, schema);
        return new(name, context.Document);
    }

    private static OpenApiSchema CreateForeignSchema(ErrorSchema schema) =>
        new()
        {
            Type = JsonSchemaType.Object,
            Description = schema.Description,
            Properties = schema.Members.ToDictionary(
                member => member.Name,
                IOpenApiSchema (member) => new OpenApiSchema { Type = member.Type }
            ),
        };

    private static OpenApiSchema CreateProblemSchema() =>
        new()
        {
            Type = JsonSchemaType.Object,
            Description = "Problem details (RFC 9457). Some codes add members, which the operation describes.",
            Required = new HashSet<string>(["type", "title", "status", "code", "traceId"], StringComparer.Ordinal),
            Properties = new Dictionary<string, IOpenApiSchema>
            {
                ["type"] = CreateText("The code as a URI."),
                ["title"] = CreateText("A summary, in the language of the Accept-Language header."),
                ["status"] = new OpenApiSchema { Type = JsonSchemaType.Integer, Format = "int32" },
                ["detail"] = CreateText("What is wrong, and how to correct it."),
                ["code"] = CreateText("The stable error code, such as `not_found`. Programs should compare only this."),
                ["traceId"] = CreateText("Identifies the request in the server's logs."),
            },
        };

    private static OpenApiSchema CreateValidationSchema()
    {
        var schema = CreateProblemSchema();
        schema.Required!.Add("errors");
        schema.Properties!["errors"] = new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Description = "The messages for each wrong parameter or member. The name `$` means the body as a whole.",
            MinProperties = 1,
            AdditionalProperties = new OpenApiSchema
            {
                Type = JsonSchemaType.Array,
                Items = CreateText(description: null),
            },
        };
        return schema;
    }

    private static OpenApiSchema CreateText(string? description) =>
        new() { Type = JsonSchemaType.String, Description = description };
}
