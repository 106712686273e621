namespace Actors.Api.Permits;

/// <summary>Registers the permit services, middleware and endpoints of the API process.</summary>
internal static class PermitsExtensions
{
    public static void AddPermitsServices(this IServiceCollection services)
    {
        services.AddPermitRules();
        services.AddSingleton<PermitService>();
    }

    /// <summary>
    /// Allows CORS requests to the validity check from any origin. The legacy public site calls it from another origin,
    /// and it needs no cookies or other credentials.
    /// </summary>
    public static void UsePermitCheckCors(this WebApplication app) =>
        app.UseWhen(
            static context =>
                context.Request.Path.StartsWithSegments(CheckEndpoint.Path, StringComparison.OrdinalIgnoreCase),
            static branch =>
                branch.UseCors(static policy =>
                    policy.AllowAnyOrigin().WithMethods("GET").AllowAnyHeader().WithExposedHeaders("Retry-After")
                )
        );

    public static void MapPermitsEndpoints(this WebApplication app)
    {
        app.MapPage("/permit", "permit.html");
        app.MapGet("/permits", () => Results.Redirect("/console/permits")).ExcludeFromDescription();
        var routes = app.MapGroup("").WithTags("Permits");
        routes.MapCheck();
        routes.MapDossiers();
        routes.MapAlerts();
        routes.MapReports();
        routes.MapSchedules();
        routes.MapLegacyPermitRoutes(app.Services.GetRequiredService<IOptions<PermitOptions>>().Value.Prefix);
        routes.MapMailPreview();
    }
}

/// <summary>The error responses of the permit endpoints.</summary>
internal static class PermitProblems
{
    public static readonly Problem DossierUnknown = new("dossier_unknown", 404, "There is no such dossier.");
    public static readonly Problem AlertUnknown = new(
        "alert_unknown",
        404,
        "The dossier has no alert with this code.",
        "Cette alerte n’existe plus : il n’y a rien à faire."
    );
    public static readonly Problem ReportUnknown = new("report_unknown", 404, "There is no such report.");
    public static readonly Problem ScheduleUnknown = new("schedule_unknown", 404, "There is no such schedule.");
    public static readonly Problem CampaignUnknown = new("campaign_unknown", 404, "There is no such campaign.");
    public static readonly Problem Outdated = new("outdated", 409, "A newer version of the dossier is already stored.");
    public static readonly Problem NotValid = new("permit_not_valid", 409, "The dossier has no valid permit.");
}
