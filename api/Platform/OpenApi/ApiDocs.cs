using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>The OpenAPI documents at /openapi/{name}.json, and Swagger UI at /docs.</summary>
internal static class ApiDocs
{
    /// <summary>The name of the document that describes our own API.</summary>
    public const string OwnApi = "v1";

    /// <summary>The name of the document that describes the routes for other projects' clients.</summary>
    public const string ForeignProtocols = "protocols";

    public static void AddApiDocs(this IServiceCollection services)
    {
        services.AddSingleton<ApiDocumentCache>();
        var summaries = new XmlSummaryTransformer();
        foreach (var name in (string[])[OwnApi, ForeignProtocols])
        {
            services.AddOpenApi(name, options => AddTransformers(options, summaries));
            services
                .AddOptions<OpenApiOptions>(name)
                .Configure<OrganisationProvider>(
                    (options, organisation) =>
                        options.ShouldInclude = route =>
                            GetDocumentName(route) == name && IsEnabled(route, organisation)
                );
        }
    }

    public static void MapApiDocs(this IEndpointRouteBuilder app) =>
        app.MapGet("/openapi/{documentName}.json", GetDocumentAsync).ExcludeFromDescription();

    public static void UseDocsPage(this IApplicationBuilder app) =>
        app.UseSwaggerUI(ui =>
        {
            ui.RoutePrefix = "docs";
            ui.DocumentTitle = "API documentation";
            ui.HeadContent = """<link rel="icon" href="/brand/icon-192.png">""";
            ui.SwaggerEndpoint($"/openapi/{OwnApi}.json", "API");
            ui.SwaggerEndpoint($"/openapi/{ForeignProtocols}.json", "Other projects' protocols");
        });

    private static async Task<IResult> GetDocumentAsync(string documentName, ApiDocumentCache documents) =>
        documentName is OwnApi or ForeignProtocols
            ? Results.Bytes(await documents.GetJsonAsync(documentName), "application/json; charset=utf-8")
            : Problem.NotFound.ToResult();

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

    private static string GetDocumentName(ApiDescription route) =>
        route.ActionDescriptor.EndpointMetadata.OfType<RouteDescriptions.ForeignProtocol>().Any()
            ? ForeignProtocols
            : OwnApi;

    private static bool IsEnabled(ApiDescription route, OrganisationProvider organisation) =>
        route
            .ActionDescriptor.EndpointMetadata.OfType<RequiredModule>()
            .All(required => organisation.Current.IsEnabled(required.Module));
}
