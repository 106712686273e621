using Actors.Api.Https;
using Actors.Api.Operations;
using Actors.Api.Privacy;
using Actors.Api.Reports;
using Actors.Api.Samples;
using Actors.Api.StaffConsole;
using Actors.Api.Webhooks;
using Actors.Silo.Hosting;

namespace Actors.Api;

/// <summary>Assembles an API process from the platform and a list of modules.</summary>
public static class ApiHost
{
    /// <summary>Registers all services. Bind the settings first.</summary>
    /// <param name="isServing">True if the process serves requests, and false if it only runs a command.</param>
    public static void AddActors(this WebApplicationBuilder builder, IReadOnlyList<IApiModule> modules, bool isServing)
    {
        builder.Services.AddSingleton(modules);
        builder.AddKestrel();
        builder.AddApiTelemetry();
        builder.Services.AddHealth();
        builder.AddOrleansSiloOrClient([.. modules.Select(module => module.Grains)], isServing);
        builder.Services.AddHttpPipeline();
        builder.Services.AddProblems();
        builder.Services.AddPages();
        builder.Services.AddAuthenticationAndScopes(AccessCatalog.Create(modules));
        builder.Services.AddStaffAccounts();
        builder.Services.AddAudit();
        builder.Services.AddOperationsServices();
        builder.Services.AddOrganisationServices();
        builder.Services.AddAttemptLimits();
        builder.Services.AddStaffConsole();
        builder.Services.AddHubs();
        foreach (var module in modules)
        {
            builder.Services.AddSingleton(module.Product);
            module.AddServices(builder.Services);
        }

        builder.Services.AddWebhooksServices();
        builder.Services.AddPrivacyServices();
        builder.Services.AddReportServices();
        builder.Services.AddSampleData();
        builder.Services.AddApiDocs(modules);
    }

    /// <summary>Adds the middleware, in the order in which a request passes through it.</summary>
    public static void UseActors(this WebApplication app)
    {
        var modules = app.Services.GetRequiredService<IReadOnlyList<IApiModule>>();
        app.UseLocalNetwork();
        app.UseProxies();
        app.UseMiddleware<PlainHttpGuard>();
        app.UseMiddleware<RestoreGateMiddleware>();
        foreach (var module in modules)
        {
            module.UseSockets(app);
        }

        app.UseLingeringClose();
        app.UseRequestLog();
        app.UseRequestTiming();
        app.UseFailureCounting();
        app.UseSecurityHeaders();
        app.UseProblems();
        app.UseDotSegmentRejection();
        app.UseHstsUnlessLocalAuthority();
        app.UseResponseCompression();
        app.UsePages();
        app.UseDocsPage(modules);
        app.UseHeadAsGet();
        app.UseRouting();
        app.UseConfiguredCors();
        foreach (var module in modules)
        {
            module.UseCors(app);
        }

        app.UseModules();
        app.UseBodyBudget();
        app.UseBodyTimeouts();
        app.UseAuthentication();
        app.UseAuthorization();
        app.UseReadLimit();
        foreach (var module in modules)
        {
            module.UseAuthentication(app);
        }

        app.UseEncodingValidation();
        app.UseUnknownParameterRejection();
    }

    /// <summary>Maps the pages, routes and hubs.</summary>
    public static void MapActors(this IEndpointRouteBuilder app)
    {
        var routes = new FixedEndpointDataSource(app, MapEndpoints);
        app.DataSources.Add(routes);
        routes.Preload();
    }

    private static void MapEndpoints(IEndpointRouteBuilder app)
    {
        var modules = app.ServiceProvider.GetRequiredService<IReadOnlyList<IApiModule>>();
        app.MapGet("/", (HttpContext http, PublicStartPage page) => page.ShowAsync(http)).ExcludeFromDescription();
        app.MapPrivacyNotice();
        app.MapTrustEndpoints();
        app.MapHealth();
        app.MapOperationsEndpoints();
        app.MapOrganisationEndpoints();
        app.MapTokenEndpoints();
        app.MapTeamEndpoints();
        app.MapAuditEndpoints();
        app.MapDashboard();
        app.MapStaffConsole();
        foreach (var module in modules)
        {
            module.MapEndpoints(app.MapModule(module.Product));
            module.MapPermanentEndpoints(app);
        }

        app.MapWebhooksEndpoints();
        app.MapPrivacyEndpoints();
        app.MapPeriodReportEndpoints();
        app.MapSampleData();
        app.MapApiDocs();
    }
}
