using Actors.Privacy;
using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>Registers token authentication and scope-based authorization.</summary>
public static class AuthExtensions
{
    public static void AddAuthenticationAndScopes(this IServiceCollection services, AccessCatalog access)
    {
        services.AddSingleton(access);
        foreach (var role in access.Roles)
        {
            services.AddSingleton(new RoleDescription(role.Name, role.Description));
        }

        services.AddSingleton<CampaignLimitValidator>();
        services.AddSingleton<RoleAssignmentValidator>();
        services.AddSingleton<TokenService>();
        services.AddSingleton<AccessExpiryService>();
        services.AddSingleton<SignedUrlVerifier>();
        services.AddSingleton<InitialAdminToken>();
        services.AddSingleton<SessionAccess>();
        services.AddSingleton<SessionService>();
        services.AddSingleton<FreshLoginVerifier>();
        services.AddSingleton<ProviderLogout>();
        services.AddSingleton<TokenUses>();
        services.AddHostedService(provider => provider.GetRequiredService<TokenUses>());
        services.AddSingleton<ConnectionRevalidator>();
        services.AddHostedService(provider => provider.GetRequiredService<ConnectionRevalidator>());
        services
            .AddAuthentication(TokenAuthenticationHandler.SchemeName)
            .AddScheme<AuthenticationSchemeOptions, TokenAuthenticationHandler>(
                TokenAuthenticationHandler.SchemeName,
                configureOptions: null
            );
        var authorization = services.AddAuthorizationBuilder();
        foreach (var scope in access.AllScopes)
        {
            ScopeTarget[] targets = access.CanBeLimited(scope)
                ? Enum.GetValues<ScopeTarget>()
                : [ScopeTarget.Installation];
            foreach (var required in targets.Select(target => new RequiredScope(scope, target)))
            {
                authorization.AddPolicy(required.PolicyName, required.ToPolicy());
            }
        }
    }

    /// <summary>Restricts an endpoint to callers that have this scope without a limit, or the admin scope.</summary>
    public static TBuilder RequireScope<TBuilder>(this TBuilder builder, string scope)
        where TBuilder : IEndpointConventionBuilder
    {
        builder.Add(endpoint => EnsureDeclared(endpoint, new RequiredScope(scope)));
        return builder.WithMetadata(new RequiredScope(scope)).RequireAuthorization(scope);
    }

    /// <summary>Restricts an endpoint to callers that have at least one of two scopes, or the admin scope.</summary>
    public static TBuilder RequireEitherScope<TBuilder>(this TBuilder builder, string scope, string alternative)
        where TBuilder : IEndpointConventionBuilder =>
        RequireLimitableScope(builder, new RequiredScope(scope, Alternative: alternative));

    /// <summary>
    /// Restricts an endpoint to callers that have this scope for the campaign in the route parameter <c>slug</c> or
    /// <c>campaign</c>.
    /// </summary>
    /// <param name="alternative">Another scope that is also enough, or null.</param>
    public static TBuilder RequireCampaignScope<TBuilder>(
        this TBuilder builder,
        string scope,
        string? alternative = null
    )
        where TBuilder : IEndpointConventionBuilder =>
        RequireLimitableScope(builder, new RequiredScope(scope, ScopeTarget.RouteCampaign, alternative));

    /// <summary>
    /// Restricts an endpoint to callers that have this scope for at least one campaign. The endpoint must return only
    /// the caller's campaigns.
    /// </summary>
    public static TBuilder RequireScopeForAnyCampaign<TBuilder>(this TBuilder builder, string scope)
        where TBuilder : IEndpointConventionBuilder =>
        RequireLimitableScope(builder, new RequiredScope(scope, ScopeTarget.AnyCampaign));

    /// <summary>Adds a Basic authentication challenge, so that a browser prompts for a token as the password.</summary>
    public static TBuilder WithBasicChallenge<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new BasicAuthentication());

    /// <summary>
    /// Lets Publik call an endpoint with a signed URL. An intercepted URL can be sent to any such endpoint with any
    /// body, so use this only for what Publik's workflows need.
    /// </summary>
    public static TBuilder AllowSignedUrls<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new AcceptsSignedUrl());

    private static TBuilder RequireLimitableScope<TBuilder>(TBuilder builder, RequiredScope required)
        where TBuilder : IEndpointConventionBuilder
    {
        builder.Add(endpoint => EnsureDeclared(endpoint, required));
        return builder.WithMetadata(required).RequireAuthorization(required.ToPolicy());
    }

    private static void EnsureDeclared(EndpointBuilder endpoint, RequiredScope required)
    {
        var access = endpoint.ApplicationServices.GetRequiredService<AccessCatalog>();
        if (!access.IsKnown(required.Scope))
        {
            throw new ArgumentException($"There is no scope '{required.Scope}'.", nameof(required));
        }

        if (required.Target is not ScopeTarget.Installation && !access.CanBeLimited(required.Scope))
        {
            throw new ArgumentException($"The scope '{required.Scope}' cannot be limited.", nameof(required));
        }
    }
}
