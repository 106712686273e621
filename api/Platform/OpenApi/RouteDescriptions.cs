using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>Describes what ASP.NET Core cannot infer from a route's handler.</summary>
public static class RouteDescriptions
{
    /// <summary>
    /// Marks routes whose shapes another project has defined. They have their own OpenAPI document, and the
    /// conventions of our API do not apply to them.
    /// </summary>
    public static TBuilder AsForeignProtocol<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new ForeignProtocol());

    /// <summary>Declares that the request body is a file. Unlike <c>Accepts</c>, it does not restrict routing.</summary>
    public static TBuilder ReadsFile<TBuilder>(this TBuilder builder, params string[] mediaTypes)
        where TBuilder : IEndpointConventionBuilder => builder.ReadsBody(typeof(Stream), mediaTypes);

    /// <summary>Declares a body that the handler reads itself. Unlike <c>Accepts</c>, it does not restrict routing.</summary>
    public static TBuilder ReadsBody<TBuilder>(this TBuilder builder, Type type, params string[] mediaTypes)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new UnboundBody(type, mediaTypes));

    /// <summary>Declares an optional text parameter that a filter or the handler reads from the request itself.</summary>
    public static TBuilder ReadsParameter<TBuilder>(
        this TBuilder builder,
        string name,
        ParameterLocation location,
        string description
    )
        where TBuilder : IEndpointConventionBuilder =>
        builder.WithMetadata(new UnboundParameter(name, location, description));

    /// <summary>Declares that a 200 response can be a file, in addition to any JSON that the route declares.</summary>
    public static TBuilder ProducesFile<TBuilder>(this TBuilder builder, params string[] mediaTypes)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new FileResponse(mediaTypes));

    /// <summary>Adds examples to a route of a foreign protocol that reads and writes its JSON itself.</summary>
    /// <param name="body">An example request body, or null if the request is not JSON.</param>
    /// <param name="response">An example response body, or null if the response is not JSON.</param>
    public static TBuilder WithExample<TBuilder>(this TBuilder builder, string? body = null, string? response = null)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new JsonExample(body, response));

    /// <remarks>It has no type (OpenAPI 3.1, "Working with Binary Data"), so TypeScript clients can pass a Blob.</remarks>
    internal static OpenApiSchema CreateFileSchema() => new() { Format = "binary" };

    internal sealed record JsonExample(string? Body, string? Response);

    internal sealed record ForeignProtocol;

    internal sealed record UnboundParameter(string Name, ParameterLocation Location, string? Description = null);

    internal sealed record UnboundBody(Type Type, IReadOnlyList<string> MediaTypes);

    internal sealed record FileResponse(IReadOnlyList<string> MediaTypes);
}
