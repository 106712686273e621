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
                            "The back end of a public counter: certificates, readers, tallying, printing, meetings, notifications.",
                    };
                    document.Components ??= new OpenApiComponents();
                    var schemes = document.Components.SecuritySchemes ??=
                        new Dictionary<string, IOpenApiSecurityScheme>();
                    schemes[TokenAuthenticationHandler.SchemeName] = Bearer(
                        "A token of POST /api/tokens or of the command 'token create'."
                    );
                    schemes[UserScheme] = Bearer(
                        "A token of POST /api/users/{id}/tokens, for one user; or of one of his devices."
                    );
                    ErrorAnswers.AddSchemas(document);
                    return Task.CompletedTask;
                }
            );
            options.AddOperationTransformer(
                (operation, context, _) =>
                {
                    var metadata = context.Description.ActionDescriptor.EndpointMetadata;
                    if (
                        metadata.OfType<RequiredScope>().Select(required => required.Scope).Distinct().ToList() is
                        { Count: > 0 } scopes
                    )
                    {
                        var needs =
                            $"Needs a token of scope {string.Join(" and ", scopes.Select(scope => $"`{scope}`"))}.";
                        operation.Description = operation.Description is { Length: > 0 } text
                            ? $"{text}\n\n{needs}"
                            : needs;
                        operation.Security = Secured(TokenAuthenticationHandler.SchemeName, scopes);
                    }

                    // those of a ListQuery are named after its properties
                    foreach (
                        var parameter in operation
                            .Parameters?.OfType<OpenApiParameter>()
                            .Where(parameter => parameter.In is ParameterLocation.Query)
                            ?? []
                    )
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

                        if (example.Answer is { } answer)
                        {
                            operation.Responses ??= [];
                            operation.Responses["200"] = new OpenApiResponse
                            {
                                Description = "OK",
                                Content = Json(answer),
                            };
                        }
                    }

                    ErrorAnswers.AddTo(operation, context);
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

    /// <summary>For a route that reads and writes its JSON itself: what it is sent and answers, or null when that is no JSON.</summary>
    public static TBuilder WithExample<TBuilder>(this TBuilder builder, string? body = null, string? answer = null)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new ContractExample(body, answer));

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

    private sealed record ContractExample(string? Body, string? Answer);
}

/// <summary>Adds to each operation the problems that it has in common with others, and gives all of them their bodies.</summary>
internal static class ErrorAnswers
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
        var answers = operation.Responses ??= [];
        string[] common =
        [
            .. operation.RequestBody is null ? (string[])[] : ["400", "408", "413", "415"],
            .. operation.Parameters?.Any(parameter => parameter.In == ParameterLocation.Query) is true
                ? (string[])["400"]
                : [],
            .. metadata.Any(item => item is RequiredScope or RequiredUser) ? (string[])["401", "403", "429"] : [],
            "503",
        ];
        foreach (var status in common)
        {
            answers.TryAdd(status, new OpenApiResponse());
        }

        var (type, schema) = metadata.OfType<IErrorShape>().LastOrDefault() switch
        {
            null => ("application/problem+json", ProblemSchema),
            StatusBody => ("application/json", StatusSchema),
            _ => ("application/json", EnvelopeSchema),
        };
        foreach (var (status, answer) in answers)
        {
            if (
                answer is OpenApiResponse problem
                && int.TryParse(status, out var code)
                && code >= StatusCodes.Status400BadRequest
            )
            {
                problem.Description = Problem.OfStatus(code).Title;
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
            ObjectOf(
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
            ObjectOf(
                "The envelope of a problem.",
                ("err", JsonSchemaType.Integer),
                ("err_class", JsonSchemaType.String),
                ("err_desc", JsonSchemaType.String),
                ("data", JsonSchemaType.Null)
            )
        );
        document.AddComponent(
            StatusSchema,
            ObjectOf(
                "A problem of printing, in English and Russian.",
                ("status", JsonSchemaType.String),
                ("message", JsonSchemaType.String),
                ("ru", JsonSchemaType.String)
            )
        );
    }

    private static OpenApiSchema ObjectOf(string description, params (string Name, JsonSchemaType Type)[] members) =>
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
