using System.CommandLine;
using Actors.Api.StaffConsole.Administration;

namespace Actors.Api;

/// <summary>A module's entry point in the API. Shared code knows a module only by what it registers here.</summary>
public interface IApiModule
{
    /// <summary>The name under which an organisation can switch the module off.</summary>
    ProductModule Product => Grains.Product;

    /// <summary>The module's entry point in the grains layer.</summary>
    IGrainModule Grains { get; }

    /// <summary>The module's scopes and roles. Settings and commands need them before services exist.</summary>
    ModuleAccess Access => new();

    /// <summary>The commands that the module adds to the command line.</summary>
    /// <remarks>Each is a <see cref="Cli.ServiceCommand"/> or a <see cref="Cli.StandaloneCommand"/>.</remarks>
    IEnumerable<Command> Commands => [];

    /// <summary>The labels of the module's settings. The configuration page shows only settings that have one.</summary>
    IReadOnlyList<SettingTopic> SettingTopics => [];

    /// <summary>The actions that the module records in the audit log.</summary>
    IReadOnlyList<AuditAction> AuditActions => [];

    /// <summary>Declares the configuration sections that only API processes accept.</summary>
    void AddSettings(SettingsCatalog settings) { }

    /// <summary>Registers the module's services, and its contributions to the platform's pages and routes.</summary>
    /// <remarks>
    /// Call <c>AddValidation()</c> here. Its generator sees only the endpoints of the calling assembly, and only
    /// public request types.
    /// </remarks>
    void AddServices(IServiceCollection services);

    /// <summary>Adds middleware that takes over connections. It runs before request logging and routing.</summary>
    void UseSockets(WebApplication app) { }

    /// <summary>Adds CORS policies. They run after routing, and also while the module is switched off.</summary>
    void UseCors(WebApplication app) { }

    /// <summary>Adds middleware for the module's own credentials. It runs after the platform's authorization.</summary>
    void UseAuthentication(WebApplication app) { }

    /// <summary>Maps the routes and hubs. They answer 404 while the module is switched off.</summary>
    void MapEndpoints(IEndpointRouteBuilder app);

    /// <summary>Maps the routes that stay available while the module is switched off.</summary>
    void MapPermanentEndpoints(IEndpointRouteBuilder app) { }
}
