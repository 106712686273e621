namespace Actors.Api.Hosting;

/// <summary>
/// Hides the endpoints of modules that are switched off. Their services, grains and jobs stay registered, so
/// retention, erasure and calls from other modules continue.
/// </summary>
public static class ModuleRouting
{
    /// <summary>Returns a group whose endpoints belong to a module.</summary>
    public static RouteGroupBuilder MapModule(this IEndpointRouteBuilder app, ProductModule productModule) =>
        app.MapGroup("").WithMetadata(new RequiredModule(productModule));

    /// <summary>Returns the module of the request's endpoint, or null for a core endpoint.</summary>
    public static ProductModule? FindModule(this HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<RequiredModule>()?.Module;

    /// <summary>Answers 404 for hidden endpoints. Call it after routing and before authentication.</summary>
    public static void UseModules(this WebApplication app)
    {
        var organisation = app.Services.GetRequiredService<OrganisationProvider>();
        app.Use(
            (http, next) =>
                http.FindModule() is { } required && !organisation.Current.IsEnabled(required)
                    ? http.WriteSwitchedOffAsync()
                    : next(http)
        );
    }

    /// <summary>Answers a request for a page or route of a module that is switched off.</summary>
    public static Task WriteSwitchedOffAsync(this HttpContext http) =>
        http.WriteProblemAsync(Problem.NotFound, Translatable("This service is switched off."));
}
