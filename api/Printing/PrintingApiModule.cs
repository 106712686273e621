using Actors.Api.Reports;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Administration;
using Actors.Api.StaffConsole.Printing;
using Microsoft.AspNetCore.Authorization;
using static Actors.Api.Printing.PrintApiResponses;

namespace Actors.Api.Printing;

/// <summary>Registers the services, middleware and endpoints of the print service.</summary>
public sealed class PrintingApiModule : IApiModule
{
    public IGrainModule Grains { get; } = new PrintingGrainModule();

    public ModuleAccess Access => PrintScopes.Access;

    public IReadOnlyList<SettingTopic> SettingTopics => PrintingSettingTexts.Topics;

    public IReadOnlyList<AuditAction> AuditActions => AuditAction.ListDeclaredIn(typeof(PrintAudit));

    public void AddSettings(SettingsCatalog settings) => settings.Add<MailboxOptions>();

    public void AddServices(IServiceCollection services)
    {
        services.AddValidation();
        services.AddSingleton<IModuleSample, PrintingSample>();
        services.AddSingleton<IStartPageCard, PrintingStartPageCard>();
        foreach (var path in (string[])[services.GetSettings<PrintingOptions>().Prefix, "/qr", "/admin", "/auth"])
        {
            services.AddSingleton(new ErrorFormatPath(path, PrintApiErrorFormat.Instance));
        }

        services.AddSingleton<PdfCheckerPool>();
        services.AddSingleton<PinLimiter>();
        services.AddSingleton<MemberLookup>();
        services.AddSingleton<PinExemptions>();
        services.AddSingleton<MemberImportService>();
        services.AddSingleton<MemberGroupService>();
        services.AddSingleton<GuestFiles>();
        services.AddSingleton<GuestPrintingService>();
        services.AddSingleton<RecentPins>();
        services.AddSingleton<TerminalNames>();
        services.AddSingleton<TerminalQrCodes>();
        services.AddSingleton<PrinterFaults>();
        services.AddSingleton<PrintService>();
        services.AddSingleton<MemberService>().AddSingleton<MemberLimitService>();
        services.AddSingleton<TerminalService>();
        services.AddSingleton<PrintStatisticsService>();
        services.AddSingleton<IModuleReport, PrintingReport>();
        services.AddSingleton<HelpDeskService>();
        services.AddSingleton<MissingPrints>();
        services.AddSingleton<FileStatusReader>();
        services.AddSingleton<FileDownloads>();
        services.AddSingleton<RefundService>();
        services.AddSingleton<BadgePrinterService>();
        services.AddSingleton<BadgeRequestQueue>();
        services.AddSingleton<BadgeDownloads>();
        services.AddSingleton<IReaderBadgePrinting, ReaderBadgePrinting>();
        services.AddSingleton<FileCountQuota>();
        services.AddSingleton<UploadSpool>();
        services.AddHostedService<SpoolCleanUp>();
        services.AddSingleton<DocumentConverter>();
        services.AddSingleton<FileIntake>();
        services.AddSingleton<PrinterService>();
        services.AddSingleton<PrinterMailService>();
        services.AddSingleton<IppPrinter>();
        services.AddSingleton<IppDocumentReceiver>();
        if (services.GetSettings<MailboxOptions>().Host is not null)
        {
            services.AddSingleton<MailboxConnector>();
            services.AddSingleton<UnknownSenderReplies>();
            services.AddSingleton<MailboxLease>();
            services.AddSingleton<OwnMailFinder>();
            services.AddSingleton<PrintMailProcessor>();
            services.AddHostedService<PrintMailbox>();
        }

        services.AddSingleton<TerminalConnections>();
        services.AddSingleton<TerminalSocketHandler>();
        services.AddHostedService(provider => provider.GetRequiredService<TerminalConnections>());
        services.AddPrintingConsole();
        services.AddPrintingOperations();
        services.AddSingleton(new ApiTopic("printing"));
    }

    public void UseSockets(WebApplication app) => app.UseMiddleware<TerminalSocketMiddleware>();

    /// <summary>
    /// Enables CORS on the print-api routes, because the print-api web app runs on another origin. Allowing any origin
    /// is safe, because these routes use no cookies or other credentials that a browser sends automatically.
    /// </summary>
    public void UseCors(WebApplication app)
    {
        PathString[] paths = [GetPrefix(app), "/qr"];
        app.UseWhen(
            context =>
                Array.Exists(paths, path =>
                    context.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)
                ),
            branch =>
                branch.UseCors(policy =>
                    policy.AllowAnyOrigin().AllowAnyHeader().AllowAnyMethod().WithExposedHeaders("Retry-After")
                )
        );
    }

    public void MapEndpoints(IEndpointRouteBuilder app)
    {
        var print = MapPrinting(app, GetPrefix(app)).WithMetadata(PrintApiErrorFormat.Instance).AsForeignProtocol();
        print.MapPrintApiMemberRoutes();
        print.MapFiles();
        print.MapPrintByQrToken().WithName("printByQrToken");
        print.MapPrintApiUpdate().WithName("updateTerminalByToken");
        print.MapPrintApiReboot().WithName("rebootTerminalByToken");
        // print-api clients also call these routes without the /print prefix.
        var unprefixed = MapPrinting(app, "").WithMetadata(PrintApiErrorFormat.Instance).ExcludeFromDescription();
        unprefixed.MapPrintByQrToken();
        unprefixed.MapPrintApiUpdate();
        unprefixed.MapPrintApiReboot();
        // The routes under /api/print are not part of print-api.
        var api = MapPrinting(app, "/api/print");
        api.MapMemberImport();
        api.MapMemberManagement();
        api.MapMemberGroups();
        api.MapGuestPrinting();
        api.MapTerminals();
        api.MapPairings();
        api.MapJobs();
        api.MapPrinters();
        api.MapHelpDesk();
        api.MapRefunds();
        api.MapPrintStatistics();
        app.MapBadgePrinters();
        app.MapIpp();
        MapAuthMe(app);
        MapPrintPages(app);
        app.MapLimitedHub<TerminalsHub>("/hubs/terminals", http => Caller.GetId(http.User)!)
            .RequireScope(PrintScopes.QrTaskGet);
    }

    private static string GetPrefix(IEndpointRouteBuilder app) =>
        app.ServiceProvider.GetRequiredService<IOptions<PrintingOptions>>().Value.Prefix;

    private static RouteGroupBuilder MapPrinting(IEndpointRouteBuilder app, string prefix) =>
        app.MapGroup(prefix).WithTags("Printing");

    /// <summary>
    /// Maps /auth/me, which print-api terminals call at startup. Those terminals accept only a JSON object whose values
    /// are all strings.
    /// </summary>
    private static void MapAuthMe(IEndpointRouteBuilder app) =>
        app.MapGet("/auth/me", (HttpContext http) =>
                SnakeJson.ToResult(new PrintApiIdentity(Caller.GetId(http.User), http.User.Identity?.Name))
            )
            .RequireAuthorization(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build())
            .WithMetadata(PrintApiErrorFormat.Instance)
            .WithTags("Printing")
            .AsForeignProtocol()
            .Produces<PrintApiIdentity>()
            .WithExample(response: PrintExamples.MeResponse)
            .WithName("me")
            .WithSummary("Returns the id and name of the caller's API token.");

    /// <summary>Maps the pages for members, kiosks and staff.</summary>
    private static void MapPrintPages(IEndpointRouteBuilder app)
    {
        app.MapPage("/print", "print.html");
        app.MapPrintManifest();
        // When a user shares a file from another app, the browser posts it here. The print page's service worker
        // normally intercepts that request. If the request reaches the API instead, show an error on the page.
        app.MapPost("/print/share", (HttpResponse response) =>
            {
                response.StatusCode = StatusCodes.Status303SeeOther;
                response.Headers.Location = "/print#share-lost";
            })
            .ExcludeFromDescription();
        app.MapPage("/terminal", "terminal.html");
        // A kiosk shows this short URL next to its pairing code.
        app.MapGet("/terminals", () => Results.Redirect("/console/print/terminals")).ExcludeFromDescription();
    }
}
