using System.Text.Json.Nodes;
using Actors.Api.Notifications;
using Actors.Api.Printing;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>The OpenAPI document at /openapi/v1.json and Swagger UI at /docs.</summary>
internal static class ApiDocs
{
    private const string UserScheme = "UserToken";

    public static void AddApiDocs(this IServiceCollection services) => services.AddOpenApi("v1", options =>
        {
            options.AddDocumentTransformer(
                (document, _, _) =>
                {
                    document.Info = new OpenApiInfo
                    {
                        Title = "Actors",
                        Version = "v1",
                        Description =
                            "The back end of a public counter: certificates, readers, tallying, printing, meetings, "
                            + "notifications.",
                    };
                    document.Components ??= new OpenApiComponents();
                    var schemes = document.Components.SecuritySchemes ??=
                        new Dictionary<string, IOpenApiSecurityScheme>();
                    schemes[TokenAuthenticationHandler.SchemeName] = Bearer(
                        "An API token, created with POST /api/tokens or the command 'token create'."
                    );
                    schemes[UserScheme] = Bearer(
                        "A token for one user, created with POST /api/users/{id}/tokens, or a device token of the user."
                    );
                    ErrorResponses.AddSchemas(document);
                    return Task.CompletedTask;
                }
            );
            options.AddOperationTransformer(
                (operation, context, _) =>
                {
                    var metadata = context.Description.ActionDescriptor.EndpointMetadata;
                    var scopes = metadata.OfType<RequiredScope>().Select(item => item.Scope).Distinct().ToList();
                    if (scopes.Count > 0)
                    {
                        var scopeList = string.Join(" and ", scopes.Select(scope => $"`{scope}`"));
                        var requirement = $"Requires a token with scope {scopeList}.";
                        operation.Description = operation.Description is { Length: > 0 } text
                            ? $"{text}\n\n{requirement}"
                            : requirement;
                        operation.Security = Secured(TokenAuthenticationHandler.SchemeName, scopes);
                    }

                    // The parameters of a ListQuery take the PascalCase names of its properties.
                    var parameters = operation.Parameters?.OfType<OpenApiParameter>() ?? [];
                    foreach (var parameter in parameters.Where(item => item.In is ParameterLocation.Query))
                    {
                        parameter.Name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name ?? "");
                    }

                    if (metadata.OfType<RequiredUser>().Any())
                    {
                        operation.Security = Secured(UserScheme, []);
                    }

                    if (metadata.OfType<ContractExample>().LastOrDefault() is { } example)
                    {
                        if (example.Body is { } body)
                        {
                            operation.RequestBody = new OpenApiRequestBody { Required = true, Content = Json(body) };
                        }

                        if (example.Response is { } response)
                        {
                            operation.Responses ??= [];
                            operation.Responses["200"] = new OpenApiResponse
                            {
                                Description = "OK",
                                Content = Json(response),
                            };
                        }
                    }

                    ErrorResponses.AddTo(operation, context);
                    return Task.CompletedTask;

                    List<OpenApiSecurityRequirement> Secured(string scheme, List<string> scopes) =>
                        [
                            new OpenApiSecurityRequirement
                            {
                                [new OpenApiSecuritySchemeReference(scheme, context.Document)] = scopes,
                            },
                        ];
                }
            );
        });

    public static void UseDocsPage(this IApplicationBuilder app) =>
        app.UseSwaggerUI(ui =>
        {
            ui.RoutePrefix = "docs";
            ui.DocumentTitle = "Actors";
            ui.SwaggerEndpoint("/openapi/v1.json", "Actors");
        });

    /// <summary>Adds OpenAPI examples to a route that reads and writes JSON without model binding.</summary>
    /// <param name="body">An example request body, or null if the request is not JSON.</param>
    /// <param name="response">An example response body, or null if the response is not JSON.</param>
    public static TBuilder WithExample<TBuilder>(this TBuilder builder, string? body = null, string? response = null)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new ContractExample(body, response));

    private static OpenApiSecurityScheme Bearer(string description) =>
        new()
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = description,
        };

    private static Dictionary<string, OpenApiMediaType> Json(string example) =>
        new()
        {
            ["application/json"] = new()
            {
                Schema = new OpenApiSchema { Type = JsonSchemaType.Object },
                Example = JsonNode.Parse(example),
            },
        };

    private sealed record ContractExample(string? Body, string? Response);
}

/// <summary>Adds the common error responses and their schemas to the OpenAPI document.</summary>
internal static class ErrorResponses
{
    private const string ProblemSchema = "Problem";
    private const string EnvelopeSchema = "Refusal";
    private const string StatusSchema = "PrintRefusal";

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

        if (metadata.Any(item => item is RequiredScope or RequiredUser))
        {
            commonStatuses.AddRange(["401", "403", "429"]);
        }

        commonStatuses.Add("503");
        foreach (var status in commonStatuses)
        {
            responses.TryAdd(status, new OpenApiResponse());
        }

        var (type, schema) = metadata.OfType<IErrorShape>().LastOrDefault() switch
        {
            null => ("application/problem+json", ProblemSchema),
            StatusBody => ("application/json", StatusSchema),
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
                problem.Description = Problem.FromStatus(code).Title;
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
                "An error in the legacy envelope format.",
                ("err", JsonSchemaType.Integer),
                ("err_class", JsonSchemaType.String),
                ("err_desc", JsonSchemaType.String),
                ("data", JsonSchemaType.Null)
            )
        );
        document.AddComponent(
            StatusSchema,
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
