using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Swashbuckle.AspNetCore.SwaggerUI;

namespace Actors.Api.Hosting;

/// <summary>The OpenAPI documents at /openapi/{name}.json, and Swagger UI at /docs.</summary>
internal static class ApiDocs
{
    /// <summary>The name of the document that describes the whole of our own API.</summary>
    public const string OwnApi = "v1";

    /// <summary>The name of the document that describes the routes for other projects' clients.</summary>
    public const string ForeignProtocols = "protocols";

    /// <summary>The name of the part of our own API that belongs to no module. The other parts have their modules'.</summary>
    private const string Platform = "platform";

    /// <summary>The logo takes its colours from an inline style that our policy blocks, so it would be black on black.</summary>
    private const string Style = ".swagger-ui .topbar .link{visibility:hidden}";

    public static void AddApiDocs(this IServiceCollection services, IReadOnlyList<IApiModule> modules)
    {
        services.AddSingleton<ApiDocumentCache>();
        var summaries = new XmlSummaryTransformer();
        foreach (var name in ListDocuments(modules))
        {
            services.AddOpenApi(name, options => AddTransformers(options, summaries));
            services
                .AddOptions<OpenApiOptions>(name)
                .Configure<OrganisationProvider>(
                    (options, organisation) =>
                        options.ShouldInclude = route => IsInDocument(route, name) && IsEnabled(route, organisation)
                );
        }
    }

    public static void MapApiDocs(this IEndpointRouteBuilder app) =>
        app.MapGet("/openapi/{documentName}.json", GetDocumentAsync).ExcludeFromDescription();

    public static void UseDocsPage(this IApplicationBuilder app, IReadOnlyList<IApiModule> modules)
    {
        var policy = SecurityHeaders.GetPolicyWithInlineStyle(Style);
        app.Use(
            (context, next) =>
            {
                if (context.Request.Path == "/docs/index.html")
                {
                    context.Response.Headers.ContentSecurityPolicy = policy;
                }

                return next(context);
            }
        );
        app.UseSwaggerUI(ui =>
        {
            ui.RoutePrefix = "docs";
            ui.DocumentTitle = "API documentation";
            ui.HeadContent = $"""<link rel="icon" href="/brand/icon-192.png"><style>{Style}</style>""";
            // The whole API has hundreds of operations and schemas, which take long to display all at once.
            ui.DocExpansion(DocExpansion.None);
            ui.DefaultModelsExpandDepth(0);
            foreach (var name in ListDocuments(modules))
            {
                ui.SwaggerEndpoint($"/openapi/{name}.json", GetTitle(name));
            }
        });
    }

    /// <remarks>Swagger UI opens the first, which is the one for new programs.</remarks>
    private static string[] ListDocuments(IReadOnlyList<IApiModule> modules) =>
        [OwnApi, .. modules.Select(module => module.Product.Name), Platform, ForeignProtocols];

    private static string GetTitle(string name) =>
        name switch
        {
            ForeignProtocols => "The specifications' routes",
            OwnApi => "API: everything",
            _ => $"API: {name}",
        };

    private static async Task<IResult> GetDocumentAsync(HttpContext http, string documentName)
    {
        var services = http.RequestServices;
        if (!ListDocuments(services.GetRequiredService<IReadOnlyList<IApiModule>>()).Contains(documentName))
        {
            return Problem.NotFound.ToResult();
        }

        var json = await services.GetRequiredService<ApiDocumentCache>().GetJsonAsync(documentName);
        return Results.Bytes(json, "application/json; charset=utf-8");
    }

    private static void AddTransformers(OpenApiOptions options, XmlSummaryTransformer summaries)
    {
        var requiredMembers = new RequiredMembersTransformer();
        var errors = new ErrorResponseTransformer();

        options.AddSchemaTransformer(summaries);
        options.AddSchemaTransformer(new ValueSchemaTransformer());
        options.AddSchemaTransformer(requiredMembers);

        options.AddOperationTransformer(summaries);
        options.AddOperationTransformer(new SecurityTransformer());
        options.AddOperationTransformer(new RequestTransformer());
        options.AddOperationTransformer(new SuccessResponseTransformer());
        // The errors depend on the parameters and the body that the earlier transformers have added.
        options.AddOperationTransformer(errors);

        options.AddDocumentTransformer<IntroductionTransformer>();
        options.AddDocumentTransformer(errors);
        options.AddDocumentTransformer(requiredMembers);
    }

    private static bool IsInDocument(ApiDescription route, string name)
    {
        var metadata = route.ActionDescriptor.EndpointMetadata;
        if (metadata.OfType<RouteDescriptions.ForeignProtocol>().Any())
        {
            return name is ForeignProtocols;
        }

        var part = metadata.OfType<RequiredModule>().FirstOrDefault()?.Module.Name ?? Platform;
        return name is OwnApi || name == part;
    }

    private static bool IsEnabled(ApiDescription route, OrganisationProvider organisation) =>
        route
            .ActionDescriptor.EndpointMetadata.OfType<RequiredModule>()
            .All(required => organisation.Current.IsEnabled(required.Module));
}
