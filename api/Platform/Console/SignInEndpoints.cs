using Actors.Api.StaffConsole.Shell;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using static Actors.Api.StaffConsole.ConsoleForms;

namespace Actors.Api.StaffConsole;

/// <summary>The endpoints that set and clear the session cookie, which Blazor cannot do over its WebSocket.</summary>
internal static class SignInEndpoints
{
    private const int MaxSignInBytes = 4_096;
    private const int MaxLogoutBytes = 16_384;

    public static void MapSignIn(this IEndpointRouteBuilder app)
    {
        var console = app.MapGroup("/console").WithMetadata(new RequiresSession()).ExcludeFromDescription();
        console.MapGet("sign-in", IResult (string? next, string? problem) =>
            new RazorComponentResult<SignInPage>(new { Next = GetSafeReturnUrl(next), Problem = problem })
        );
        console.MapPost("sign-in", SignInAsync).WithAuditAction(PlatformAudit.SignIn);
        console.MapGet("oidc", ChallengeAsync);
        console
            .MapPost("oidc/backchannel-logout", BackchannelLogoutAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxLogoutBytes));
        console.MapPost("sign-out", SignOutAsync);
    }

    private static async Task<IResult> SignOutAsync(HttpContext http, SessionService sessions, ProviderLogout logout)
    {
        if (
            await sessions.SignOutAsync(http) is not { } idToken
            || await logout.GetEndSessionUrlAsync(http, idToken) is not { } url
        )
        {
            return Results.Redirect(SessionService.SignInPath);
        }

        // Return a page that navigates to the provider, instead of a redirect. The CSP form-action directive would
        // block a redirect to another site after a form post.
        return new RazorComponentResult<SignInPage>(new { Next = GetSafeReturnUrl(next: null), EndSessionUrl = url });
    }

    private static async Task<IResult> BackchannelLogoutAsync(
        HttpContext http,
        OidcOptions provider,
        ProviderLogout logout
    )
    {
        if (!provider.IsActive)
        {
            return Problem.NotFound.ToResult();
        }

        try
        {
            await logout.EndSessionsAsync(http, await ReadFieldAsync(http.Request, "logout_token") ?? "");
            return Results.Ok();
        }
        catch (AuthenticationFailureException exception)
        {
            await OpenIdConnect.RecordFailureAsync(http, exception);
            return Results.BadRequest(new { Error = "invalid_request" });
        }
    }

    private static async Task<IResult> SignInAsync(
        string? next,
        HttpContext http,
        TokenService tokens,
        TokenUses uses,
        SessionService sessions
    )
    {
        if (sessions.IsCrossSite(http.Request))
        {
            return RejectCrossSite();
        }

        if (
            http.Request.ContentLength is not <= MaxSignInBytes
            || await ReadFieldAsync(http.Request, "token") is not { } secret
        )
        {
            return Problem.Malformed.ToResult(Translatable("Send a form with the field 'token'."));
        }

        if (await tokens.FindCallerAsync(secret.Trim(), http.RequestAborted) is not { } caller)
        {
            var problem = await http.CountFailedAttemptAsync(GuessKind.Tokens) is null ? "token" : "attempts";
            return Results.Redirect(
                SessionService.SignInPath + QueryString.Create("next", GetSafeReturnUrl(next)).Add("problem", problem)
            );
        }

        uses.RecordUse(caller.Id, http.Request);
        await sessions.SignInAsync(http, caller);
        return Results.Redirect(GetSafeReturnUrl(next));
    }

    private static async Task<string?> ReadFieldAsync(HttpRequest request, string name)
    {
        var form = await ReadAsync(request);
        return form?[name].FirstOrDefault();
    }

    private static async Task<IResult> ChallengeAsync(string? next, HttpContext http, OidcOptions provider)
    {
        if (!provider.IsActive)
        {
            return Problem.NotFound.ToResult();
        }

        await OpenIdConnect.ChallengeAsync(http, LoginChallenges.CreateFirst(GetSafeReturnUrl(next)));
        return Results.Empty;
    }
}
