using Actors.Api.Printing;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Adds the common error responses and their schemas to the OpenAPI document.</summary>
internal static class OpenApiErrorResponses
{
    private const string ProblemSchema = "Problem";
    private const string EnvelopeSchema = "Refusal";
    private const string PrintErrorSchema = "PrintRefusal";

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

        if (metadata.Any(item => item is RequiredScope or RequiresUser))
        {
            commonStatuses.AddRange(["401", "403", "429"]);
        }

        commonStatuses.Add("503");
        foreach (var status in commonStatuses)
        {
            responses.TryAdd(status, new OpenApiResponse());
        }

        var (type, schema) = metadata.OfType<IErrorFormat>().LastOrDefault() switch
        {
            null => ("application/problem+json", ProblemSchema),
            PrintApiErrorFormat => ("application/json", PrintErrorSchema),
            _ => ("application/json", EnvelopeSchema),
        };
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
                    [type] = new() { Schema = new OpenApiSchemaReference(schema, context.Document) },
                };
            }
        }
    }

    public static void AddSchemas(OpenApiDocument document)
    {
        document.AddComponent(
            ProblemSchema,
            CreateObjectSchema(
                "Problem details (RFC 9457).",
                ("type", JsonSchemaType.String),
                ("title", JsonSchemaType.String),
                ("status", JsonSchemaType.Integer),
                ("detail", JsonSchemaType.String),
                ("code", JsonSchemaType.String),
                ("traceId", JsonSchemaType.String),
                ("errors", JsonSchemaType.Object)
            )
        );
        document.AddComponent(
            EnvelopeSchema,
            CreateObjectSchema(
                "An error in the envelope format of Passerelle.",
                ("err", JsonSchemaType.Integer),
                ("err_class", JsonSchemaType.String),
                ("err_desc", JsonSchemaType.String),
                ("data", JsonSchemaType.Null)
            )
        );
        document.AddComponent(
            PrintErrorSchema,
            CreateObjectSchema(
                "A printing error, with messages in English and Russian.",
                ("status", JsonSchemaType.String),
                ("message", JsonSchemaType.String),
                ("ru", JsonSchemaType.String)
            )
        );
    }

    private static OpenApiSchema CreateObjectSchema(
        string description,
        params (string Name, JsonSchemaType Type)[] members
    ) =>
        new()
        {
            Type = JsonSchemaType.Object,
            Description = description,
            Properties = members.ToDictionary(
                member => member.Name,
                member => (IOpenApiSchema)new OpenApiSchema { Type = member.Type }
            ),
        };
}
