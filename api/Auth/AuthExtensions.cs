using Microsoft.AspNetCore.Authentication;

namespace Actors.Api.Auth;

/// <summary>Registers token authentication and scope-based authorization.</summary>
internal static class AuthExtensions
{
    public static void AddAuthenticationAndScopes(this IServiceCollection services)
    {
        services.AddSingleton<LocalAdminToken>();
        services.AddSingleton<TokenService>();
        services.AddSingleton<InitialAdminToken>();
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
        foreach (var scope in Scopes.All)
        {
            authorization.AddPolicy(scope, policy =>
                policy.RequireAuthenticatedUser().RequireAssertion(context => Caller.HasScope(context.User, scope))
            );
        }
    }

    /// <summary>Restricts an endpoint to callers that have this scope or the admin scope.</summary>
    public static TBuilder RequireScope<TBuilder>(this TBuilder builder, string scope)
        where TBuilder : IEndpointConventionBuilder
    {
        if (!Scopes.IsKnown(scope))
        {
            throw new ArgumentException($"There is no scope '{scope}'.", nameof(scope));
        }

        return builder.WithMetadata(new RequiredScope(scope)).RequireAuthorization(scope);
    }

    /// <summary>Adds a Basic authentication challenge, so that a browser prompts for a token as the password.</summary>
    public static TBuilder WithBasicChallenge<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new BasicAuthentication());
}
