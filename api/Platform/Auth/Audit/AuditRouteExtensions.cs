namespace Actors.Api.Auth;

/// <summary>Tells the audit log what a route does.</summary>
public static class AuditRouteExtensions
{
    /// <summary>
    /// Declares the action under which a request is recorded if it is refused before it reaches its service.
    /// </summary>
    public static TBuilder WithAuditAction<TBuilder>(this TBuilder builder, AuditAction action)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(action);
}
