using System.Buffers;
using Actors.Api.Branding;
using Microsoft.AspNetCore.OpenApi;

namespace Actors.Api.Operations;

/// <summary>The endpoints for the organisation's profile, logo, modules, mail server and address.</summary>
internal static class OrganisationEndpoints
{
    private const string ProfileExample = """
        {"name":"Ville de Montclair","colour":"#2447c5","privacyUrl":"https://montclair.example/privacy"}
        """;

    private const string MailServerExample = """
        {"host":"smtp.example.org","security":"startTls","user":"hall","password":"secret","from":"hall@example.org"}
        """;

    public static void AddOrganisationServices(this IServiceCollection services) =>
        services
            .AddSingleton<OrganisationService>()
            .AddSingleton<MailServerService>()
            .AddSingleton<PublicAddressService>()
            .AddSingleton<BrandImages>()
            .ConfigureAll<OpenApiOptions>(options => options.AddSchemaTransformer<ModuleNamesTransformer>());

    public static void MapOrganisationEndpoints(this IEndpointRouteBuilder app)
    {
        app.MapBrand();
        var organisation = app.MapGroup("/api/organisation").RequireScope(Scopes.Admin).WithTags("Organisation");
        organisation.MapProfile();
        organisation.MapModuleSwitches();
        organisation.MapMailServer();
        organisation.MapPublicAddress();
    }

    private static void MapProfile(this IEndpointRouteBuilder organisation)
    {
        organisation
            .MapGet("profile", (Caller caller, OrganisationService service, CancellationToken cancellationToken) =>
                service.GetProfileAsync(caller, cancellationToken)
            )
            .WithName("getOrganisation")
            .WithSummary("Returns the organisation's name, colour, links and contact details.");
        organisation
            .MapPut("profile", (Caller caller, OrganisationService service, OrganisationDetails details) =>
                service.SaveOrganisationAsync(caller, details)
            )
            .WithExample(ProfileExample)
            .WithName("saveOrganisation")
            .WithAuditAction(PlatformAudit.SaveOrganisation)
            .WithSummary("Replaces the profile. A field that is set in the configuration keeps its configured value.");
        organisation
            .MapPut("logo", SaveLogoAsync)
            .ReadsFile("image/png", "image/jpeg", "image/webp")
            .Produces(StatusCodes.Status204NoContent)
            .WithName("saveLogo")
            .WithAuditAction(PlatformAudit.ChangeLogo)
            .WithSummary("Replaces the logo. The body is a PNG, JPEG or WebP file of up to 2 MB.");
        organisation
            .MapDelete("logo", RemoveLogoAsync)
            .Produces(StatusCodes.Status204NoContent)
            .WithName("removeLogo")
            .WithAuditAction(PlatformAudit.ChangeLogo)
            .WithSummary("Removes the logo.");
    }

    private static void MapModuleSwitches(this IEndpointRouteBuilder organisation)
    {
        organisation
            .MapGet("modules", ListModulesAsync)
            .WithName("listModules")
            .WithSummary("Lists the modules and whether each is switched on.");
        organisation
            .MapPut(
                "modules/{name}",
                (Caller caller, OrganisationService service, string name, SwitchModuleRequest request) =>
                    service.SwitchModuleAsync(caller, name, request.Enabled)
            )
            .WithExample("""{"enabled":true}""")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("switchModule")
            .WithAuditAction(PlatformAudit.SwitchModule)
            .WithSummary("Switches a module on or off. While it is off, its routes and pages answer 404.");
    }

    private static void MapMailServer(this IEndpointRouteBuilder organisation)
    {
        organisation
            .MapGet("mail-server", (Caller caller, MailServerService service, CancellationToken cancellationToken) =>
                service.GetMailServerAsync(caller, cancellationToken)
            )
            .WithName("getMailServer")
            .WithSummary("Returns the mail server in effect, without its password.");
        organisation
            .MapPut("mail-server", (Caller caller, MailServerService service, MailServerRequest request) =>
                service.SaveMailServerAsync(caller, request)
            )
            .WithExample(MailServerExample)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("saveMailServer")
            .WithAuditAction(PlatformAudit.ChangeMailServer)
            .WithSummary("Replaces the mail server. The password can be omitted if the host and user stay the same.");
        organisation
            .MapDelete("mail-server", RemoveMailServerAsync)
            .Produces(StatusCodes.Status204NoContent)
            .WithName("removeMailServer")
            .WithAuditAction(PlatformAudit.ChangeMailServer)
            .WithSummary("Removes the saved mail server. Emails stay queued until there is another.");
        organisation
            .MapPost("mail-server/resume", ResumeMailAsync)
            .Produces(StatusCodes.Status204NoContent)
            .WithName("resumeMail")
            .WithAuditAction(PlatformAudit.ResumeMail)
            .WithSummary("Tries the waiting emails now. A pause ends when the mail server accepts one.");
    }

    private static async Task<IResult> ResumeMailAsync(Caller caller, MailServerService service)
    {
        await service.ResumeMailAsync(caller, Scopes.Admin);
        return Results.NoContent();
    }

    private static void MapPublicAddress(this IEndpointRouteBuilder organisation)
    {
        organisation
            .MapGet(
                "public-address",
                (Caller caller, PublicAddressService service, CancellationToken cancellationToken) =>
                    service.GetAsync(caller, cancellationToken)
            )
            .WithName("getPublicAddress")
            .WithSummary("Returns the address with which links and QR codes start.");
        organisation
            .MapPut("public-address", (Caller caller, PublicAddressService service, PublicAddressRequest request) =>
                service.SavePublicAddressAsync(caller, request.Url)
            )
            .WithExample("""{"url":"https://actors.example.org"}""")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("savePublicAddress")
            .WithAuditAction(PlatformAudit.ChangePublicAddress)
            .WithSummary("Replaces the public address. Passkeys then work only there. Sent links keep the old one.");
        organisation
            .MapDelete("public-address", RemovePublicAddressAsync)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("removePublicAddress")
            .WithAuditAction(PlatformAudit.ChangePublicAddress)
            .WithSummary("Removes the saved public address. Links then use the address of each request.");
    }

    private static async Task<IResult> RemovePublicAddressAsync(Caller caller, PublicAddressService service)
    {
        await service.RemovePublicAddressAsync(caller);
        return Results.NoContent();
    }

    private static async Task<ListPage<ModuleInfo>> ListModulesAsync(
        Caller caller,
        [AsParameters] PageQuery query,
        OrganisationService service,
        CancellationToken cancellationToken
    ) => (await service.ListModulesAsync(caller, cancellationToken)).Page(query);

    private static async Task<IResult> RemoveMailServerAsync(Caller caller, MailServerService service)
    {
        await service.RemoveMailServerAsync(caller);
        return Results.NoContent();
    }

    private static async Task<IResult> SaveLogoAsync(HttpContext http, Caller caller, OrganisationService service)
    {
        var file = await RequestBodies.ReadAsync(http, LogoImage.MaxBytes, body => body.ToArray());
        await service.SaveLogoAsync(caller, file);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveLogoAsync(Caller caller, OrganisationService service)
    {
        await service.RemoveLogoAsync(caller);
        return Results.NoContent();
    }
}
