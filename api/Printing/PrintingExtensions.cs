using Actors.Api.Importing;
using Microsoft.AspNetCore.Authorization;

namespace Actors.Api.Printing;

/// <summary>The front of printing.</summary>
internal static class PrintingExtensions
{
    public static void AddPrintingServices(this IServiceCollection services)
    {
        foreach (var path in (string[])[services.Find<PrintingOptions>().Prefix, "/qr", "/admin", "/auth"])
        {
            services.AddSingleton(new ErrorShapePath(path, StatusBody.Shape));
        }

        services.AddSingleton<PdfCheckers>();
        services.AddSingleton<PinLimiter>();
        services.AddSingleton<MemberLookup>();
        services.AddSingleton<MemberImport>();
        services.AddSingleton<RecentPins>();
        services.AddSingleton<TerminalNames>();
        services.AddSingleton<TerminalCodes>();
        services.AddSingleton<PrintService>();
        services.AddSingleton<HelpDeskService>();
        services.AddSingleton<UploadQuota>();
        services.AddSingleton<UploadSpool>();
        services.AddSingleton<DocumentConverter>();
        services.AddSingleton<FileIntake>();
        services.AddSingleton<PrinterService>();
        services.AddSingleton<PrinterMailService>();
        services.AddSingleton<IppPrinter>();
        if (services.Find<MailboxOptions>().Host is not null)
        {
            services.AddHostedService<PrintMailbox>();
        }

        services.AddSingleton<TerminalConnections>();
        services.AddHostedService(provider => provider.GetRequiredService<TerminalConnections>());
    }

    public static void UseTerminalSockets(this WebApplication app) => app.UseMiddleware<TerminalSockets>();

    /// <summary>The web app of print-api's users is of another origin, and sends nothing that a browser would send by itself.</summary>
    public static void UsePrintingOrigins(this WebApplication app)
    {
        PathString[] paths = [PrefixOf(app), "/qr"];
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

    public static void MapPrintingEndpoints(this WebApplication app)
    {
        var print = app.MapPrinting(PrefixOf(app)).WithMetadata(StatusBody.Shape);
        print.MapMembers();
        print.MapFiles();
        print.MapQr();
        print.MapAdmin();
        // where the seed's clients look for them as well
        var bare = app.MapPrinting("").WithMetadata(StatusBody.Shape).ExcludeFromDescription();
        bare.MapQr();
        bare.MapAdmin();
        // what print-api never had
        var api = app.MapPrinting("/api/print");
        api.MapMemberImport();
        api.MapMemberList();
        api.MapTerminals();
        api.MapPairings();
        api.MapJobs();
        api.MapPrinters();
        api.MapHelpDesk();
        api.MapPrintStatistics();
        app.MapIpp();
        app.MapMe();
        app.MapPrintPages();
        app.MapLimitedHub<TerminalsHub>("/hubs/terminals").RequireScope(Scopes.PrintQrTaskGet);
    }

    private static string PrefixOf(WebApplication app) =>
        app.Services.GetRequiredService<IOptions<PrintingOptions>>().Value.Prefix;

    private static RouteGroupBuilder MapPrinting(this WebApplication app, string prefix) =>
        app.MapGroup(prefix).WithTags("Printing");

    /// <summary>Who a token is: the terminal's program asks when it starts, and takes a flat object of texts only.</summary>
    private static void MapMe(this IEndpointRouteBuilder app) =>
        app.MapGet("/auth/me", (HttpContext http) =>
                SnakeJson.Of(new { Id = Caller.IdOf(http.User), http.User.Identity?.Name })
            )
            .RequireAuthorization(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build())
            .WithMetadata(StatusBody.Shape)
            .WithTags("Printing")
            .WithExample(answer: PrintExamples.Me)
            .WithName("me")
            .WithSummary("The token that the request came with.");

    /// <summary>The pages for those who print, for kiosks, and for the staff.</summary>
    private static void MapPrintPages(this IEndpointRouteBuilder app)
    {
        app.MapPage("/print", "print.html");
        // what a phone shares to the page is taken by the page's own worker; without it the page says that nothing came
        app.MapPost("/print/share", (HttpResponse response) =>
            {
                response.StatusCode = StatusCodes.Status303SeeOther;
                response.Headers.Location = "/print#share-lost";
            })
            .ExcludeFromDescription();
        app.MapPage("/terminal", "terminal.html");
        // the short address that a kiosk shows beside its pairing code
        app.MapGet("/terminals", () => Results.Redirect("/console/print/terminals")).ExcludeFromDescription();
    }
}
