using Actors.Api.Reports;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Administration;
using Actors.Api.StaffConsole.Permits;

namespace Actors.Api.Permits;

/// <summary>Registers the permit services, middleware and endpoints of the API process.</summary>
public sealed class PermitsApiModule : IApiModule
{
    public IGrainModule Grains { get; } = new PermitsGrainModule();

    public ModuleAccess Access => PermitScopes.Access;

    public IReadOnlyList<SettingTopic> SettingTopics => PermitsSettingTexts.Topics;

    public IReadOnlyList<AuditAction> AuditActions => AuditAction.ListDeclaredIn(typeof(PermitAudit));

    public void AddServices(IServiceCollection services)
    {
        services.AddValidation();
        services.AddSingleton<IModuleSample, PermitsSample>();
        services.AddSingleton<IModuleReport, PermitsReport>();
        services.AddSingleton<PermitService>();
        services.AddSingleton<PermitRegisterService>();
        services.AddSingleton<PermitImportService>();
        services.AddSingleton<PermitImportWriter>();
        services.AddSingleton<PermitRenewalService>();
        services.AddSingleton<PermitWithdrawalService>();
        services.AddSingleton<HolderMailService>();
        services.AddSingleton<PermitHandoutPdf>();
        services.AddSingleton<PermitOfficeService>();
        services.AddSingleton<PermitKindService>();
        services.AddSingleton<WardenService>();
        services.AddSingleton<PermitAlertService>();
        services.AddSingleton<InstructorMailService>();
        services.AddSingleton<DossierSearchService>();
        services.AddSingleton<PermitReportService>();
        services.AddSingleton<ReportMailService>();
        services.AddSingleton<IDepartureContributor, RecipientDeparture>();
        services.AddSingleton<PermitScheduleService>();
        services.AddSingleton<PermitReminderService>();
        services.AddSingleton<DossierSourceService>();
        services.AddPermitsConsole();
        services.AddPermitsOperations();
    }

    /// <summary>
    /// Allows CORS requests to the validity check from any origin, because work-in-france's website calls it. This is
    /// safe, because the check uses no cookies or other credentials.
    /// </summary>
    public void UseCors(WebApplication app) =>
        app.UseWhen(
            static context =>
                context.Request.Path.StartsWithSegments(ValidityCheckEndpoint.Path, StringComparison.OrdinalIgnoreCase),
            static branch =>
                branch.UseCors(static policy =>
                    policy.AllowAnyOrigin().WithMethods("GET").AllowAnyHeader().WithExposedHeaders("Retry-After")
                )
        );

    public void MapEndpoints(IEndpointRouteBuilder app)
    {
        app.MapPage("/permit", "permit.html");
        var routes = app.MapGroup("").WithTags("Permits");
        routes.MapValidityCheck();
        routes.MapPermitRegister();
        routes.MapPermitImport();
        routes.MapPermitRenewals();
        routes.MapDossiers();
        routes.MapDossierSource();
        routes.MapOfficeDetails();
        routes.MapPermitKinds();
        routes.MapAlerts();
        routes.MapReports();
        routes.MapSchedules();
        routes.MapPermitReminders();
        routes.MapWorkInFranceRoutes(app.ServiceProvider.GetRequiredService<IOptions<PermitOptions>>().Value.Prefix);
        routes.MapMailPreview();
    }

    /// <summary>Maps the probes. If they failed with the module, switching it off would restart the process.</summary>
    public void MapPermanentEndpoints(IEndpointRouteBuilder app) => app.MapWorkInFranceProbes();
}
