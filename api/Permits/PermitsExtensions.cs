namespace Actors.Api.Permits;

/// <summary>The front of permits.</summary>
internal static class PermitsExtensions
{
    public static void AddPermitsServices(this IServiceCollection services)
    {
        services.AddPermitRules();
        services.AddSingleton<PermitService>();
    }

    /// <summary>The seed's public site is of another origin, and sends nothing that a browser would send by itself.</summary>
    public static void UsePermitsOrigins(this WebApplication app) =>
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
        routes.MapSeedRoutes(app.Services.GetRequiredService<IOptions<PermitOptions>>().Value.Prefix);
        routes.MapMailPreview();
    }
}

/// <summary>The problems of permits.</summary>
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
    public static readonly Problem Outdated = new("outdated", 409, "A later version of the dossier is known.");
    public static readonly Problem NotValid = new("permit_not_valid", 409, "The dossier is no permit that holds.");
}
