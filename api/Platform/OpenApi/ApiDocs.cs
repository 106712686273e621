using System.Net.Mime;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>The OpenAPI document at /openapi/v1.json and Swagger UI at /docs.</summary>
public static class ApiDocs
{
    public static void AddApiDocs(this IServiceCollection services)
    {
        AddDocument(services);
        services.AddOptions<OpenApiOptions>("v1").Configure<OrganisationProvider>(HideDisabledModules);
    }

    /// <remarks>The document is generated for each request, so it follows a switch at once.</remarks>
    private static void HideDisabledModules(OpenApiOptions options, OrganisationProvider organisation)
    {
        var isInDocument = options.ShouldInclude;
        options.ShouldInclude = route =>
            isInDocument(route)
            && route
                .ActionDescriptor.EndpointMetadata.OfType<RequiredModule>()
                .All(required => organisation.Current.IsEnabled(required.Module));
    }

    private static void AddDocument(IServiceCollection services) => services.AddOpenApi("v1", options =>
        {
            var summaries = new XmlSummaryTransformer();
            options.AddSchemaTransformer(summaries);
            options.AddOperationTransformer(summaries);
            options.AddDocumentTransformer(
                (document, context, _) =>
                {
                    var topics = context.ApplicationServices.GetServices<ApiTopic>().Select(topic => topic.Text);
                    document.Info = new OpenApiInfo
                    {
                        Title = context.ApplicationServices.GetRequiredService<OrganisationProvider>().Current.Name,
                        Version = "v1",
                        Description = $"The back end of a public counter: {string.Join(", ", topics)}.",
                    };
                    document.Components ??= new OpenApiComponents();
                    var schemes = document.Components.SecuritySchemes ??=
                        new Dictionary<string, IOpenApiSecurityScheme>();
                    schemes[TokenAuthenticationHandler.SchemeName] = CreateBearerScheme(
                        "An API token, created with POST /api/tokens or the command 'token create'."
                    );
                    foreach (var scheme in context.ApplicationServices.GetServices<ModuleTokenScheme>())
                    {
                        schemes[scheme.Name] = CreateBearerScheme(scheme.Description);
                    }

                    OpenApiErrorResponses.AddSchemas(document, context.ApplicationServices.GetServices<ErrorSchema>());
                    return Task.CompletedTask;
                }
            );
            options.AddOperationTransformer(
                (operation, context, _) =>
                {
                    var metadata = context.Description.ActionDescriptor.EndpointMetadata;
                    var required = metadata.OfType<RequiredScope>().Distinct().ToList();
                    var scopes = required.ConvertAll(item => item.Scope);
                    if (scopes.Count > 0)
                    {
                        var scopeList = string.Join(" and ", required.Select(DescribeScope));
                        var requirement = $"Requires a token with scope {scopeList}.";
                        operation.Description = operation.Description is { Length: > 0 } text
                            ? $"{text}\n\n{requirement}"
                            : requirement;
                        operation.Security = Secured(TokenAuthenticationHandler.SchemeName, scopes);
                    }

                    // Convert query parameter names to camelCase. Otherwise parameters that are bound to ListQuery
                    // properties would be documented in PascalCase.
                    var parameters = operation.Parameters?.OfType<OpenApiParameter>() ?? [];
                    foreach (var parameter in parameters.Where(item => item.In is ParameterLocation.Query))
                    {
                        parameter.Name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name ?? "");
                    }

                    if (metadata.OfType<RequiresModuleToken>().LastOrDefault() is { } token)
                    {
                        operation.Security = Secured(token.Scheme.Name, []);
                    }

                    if (metadata.OfType<JsonExampleMetadata>().LastOrDefault() is { } example)
                    {
                        if (example.Body is { } body)
                        {
                            var schema = FindJsonSchema(operation.RequestBody?.Content)
                                ?? ExampleSchema.Infer(JsonNode.Parse(body));
                            operation.RequestBody = new OpenApiRequestBody
                            {
                                Required = true,
                                Content = CreateJsonContent(body, schema),
                            };
                        }

                        if (example.Response is { } response)
                        {
                            operation.Responses ??= [];
                            operation.Responses.TryGetValue("200", out var declared);
                            var schema = FindJsonSchema(declared?.Content)
                                ?? new OpenApiSchema { Type = JsonSchemaType.Object };
                            operation.Responses["200"] = new OpenApiResponse
                            {
                                Description = "OK",
                                Content = CreateJsonContent(response, schema),
                            };
                        }
                    }

                    OpenApiErrorResponses.AddTo(operation, context);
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
            ui.DocumentTitle = "API documentation";
            ui.HeadContent = """<link rel="icon" href="/brand/icon-192.png">""";
            ui.SwaggerEndpoint("/openapi/v1.json", "v1");
        });

    /// <summary>Adds OpenAPI examples to a route that reads and writes JSON without model binding.</summary>
    /// <param name="body">An example request body, or null if the request is not JSON.</param>
    /// <param name="response">An example response body, or null if the response is not JSON.</param>
    public static TBuilder WithExample<TBuilder>(this TBuilder builder, string? body = null, string? response = null)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new JsonExampleMetadata(body, response));

    private static string DescribeScope(RequiredScope required) =>
        required.Alternative is null ? $"`{required.Scope}`" : $"`{required.Scope}` or `{required.Alternative}`";

    private static OpenApiSecurityScheme CreateBearerScheme(string description) =>
        new()
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = description,
        };

    private static IOpenApiSchema? FindJsonSchema(IDictionary<string, OpenApiMediaType>? content) =>
        content is not null && content.TryGetValue(MediaTypeNames.Application.Json, out var json) ? json.Schema : null;

    private static Dictionary<string, OpenApiMediaType> CreateJsonContent(string example, IOpenApiSchema schema) =>
        new()
        {
            [MediaTypeNames.Application.Json] = new() { Schema = schema, Example = JsonNode.Parse(example) },
        };

    private sealed record JsonExampleMetadata(string? Body, string? Response);
}
