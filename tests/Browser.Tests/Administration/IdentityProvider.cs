using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using OpenIddict.Abstractions;
using OpenIddict.Server.AspNetCore;
using static OpenIddict.Server.OpenIddictServerEvents;

namespace Actors.Browser.Tests.Administration;

/// <summary>OpenIddict as the organisation's provider, with one client; its page asks for a name and roles.</summary>
internal static class IdentityProvider
{
    public const string Secret = "the-client-secret";

    public static async Task<WebApplication> StartAsync(string address, Uri callback)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls(address);
        builder.Logging.ClearProviders();
        builder.Services.AddOpenIddict().AddServer(server => server
            .SetAuthorizationEndpointUris("authorize").SetTokenEndpointUris("token")
            .AllowAuthorizationCodeFlow().RequireProofKeyForCodeExchange().RegisterScopes("profile")
            .AddEphemeralEncryptionKey().AddEphemeralSigningKey()
            // without a database: the two handlers know the client
            .EnableDegradedMode()
            .AddEventHandler<ValidateAuthorizationRequestContext>(on => on.UseInlineHandler(asked => Check(asked, asked.RedirectUri == callback.AbsoluteUri)))
            .AddEventHandler<ValidateTokenRequestContext>(on => on.UseInlineHandler(asked => Check(asked, asked.Request.ClientSecret == Secret)))
            .UseAspNetCore().EnableAuthorizationEndpointPassthrough().DisableTransportSecurityRequirement());
        var app = builder.Build();
        app.UseAuthentication();
        app.MapGet("authorize", (HttpRequest request, string? name, string? roles) =>
        {
            if (name is null)
            {
                var hidden = string.Concat(request.Query.Select(pair => $"<input type=hidden name='{pair.Key}' value='{pair.Value}'>"));
                return Results.Content(
                    $"<main><form>{hidden}<input name=name aria-label=Name><input name=roles aria-label=Roles><button>Continue</button></form></main>", "text/html");
            }

            var person = new ClaimsIdentity([new("sub", $"id-{name}"), new("name", name), .. roles!.Split(' ').Select(role => new Claim("roles", role))], "form");
            person.SetScopes("openid", "profile").SetDestinations(_ => [OpenIddictConstants.Destinations.IdentityToken]);
            return Results.SignIn(new ClaimsPrincipal(person), authenticationScheme: OpenIddictServerAspNetCoreDefaults.AuthenticationScheme);
        });
        await app.StartAsync();
        return app;
    }

    private static ValueTask Check(BaseValidatingContext request, bool isValid)
    {
        if (!isValid)
        {
            request.Reject(OpenIddictConstants.Errors.InvalidClient);
        }

        return ValueTask.CompletedTask;
    }
}
