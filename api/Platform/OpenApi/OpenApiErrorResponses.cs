using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Adds the common error responses and their schemas to the OpenAPI document.</summary>
internal static class OpenApiErrorResponses
{
    public static void AddTo(OpenApiOperation operation, OpenApiOperationTransformerContext context)
    {
        if (context.Description.RelativePath is "healthz" or "readyz")
        {
            return;
        }

        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var responses = operation.Responses ??= [];
        var commonStatuses = new List<string>();
        if (operation.RequestBody is not null)
        {
            commonStatuses.AddRange(["400", "408", "413", "415"]);
        }

        if (operation.Parameters?.Any(parameter => parameter.In == ParameterLocation.Query) is true)
        {
            commonStatuses.Add("400");
        }

        if (metadata.Any(item => item is RequiredScope or RequiresModuleToken))
        {
            commonStatuses.AddRange(["401", "403", "429"]);
        }

        commonStatuses.Add("503");
        foreach (var status in commonStatuses)
        {
            responses.TryAdd(status, new OpenApiResponse());
        }

        var format = metadata.OfType<IErrorFormat>().LastOrDefault();
        var type = format is null ? "application/problem+json" : "application/json";
        var schema = format?.Schema ?? ErrorSchema.ProblemDetails;
        foreach (var (status, response) in responses)
        {
            if (
                response is OpenApiResponse problem
                && int.TryParse(status, out var code)
                && code >= StatusCodes.Status400BadRequest
            )
            {
                problem.Description = Problem.FromStatus(code).Title.English;
                problem.Content = new Dictionary<string, OpenApiMediaType>
                {
                    [type] = new() { Schema = new OpenApiSchemaReference(schema.Name, context.Document) },
                };
            }
        }
    }

    public static void AddSchemas(OpenApiDocument document, IEnumerable<ErrorSchema> moduleSchemas)
    {
        ErrorSchema[] schemas = [ErrorSchema.ProblemDetails, ErrorSchema.Passerelle, .. moduleSchemas];
        foreach (var schema in schemas)
        {
            document.AddComponent(schema.Name, CreateObjectSchema(schema));
        }
    }

    private static OpenApiSchema CreateObjectSchema(ErrorSchema schema) =>
        new()
        {
            Type = JsonSchemaType.Object,
            Description = schema.Description,
            Properties = schema.Members.ToDictionary(
                member => member.Name,
                member => (IOpenApiSchema)new OpenApiSchema { Type = member.Type }
            ),
        };
}
