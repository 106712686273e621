using Actors.Api.StaffConsole.Shell;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.StaffConsole;

/// <summary>What sets the session's cookie, which a page cannot do over its websocket.</summary>
internal static class SignInEndpoints
{
    public static void MapSignIn(this IEndpointRouteBuilder app)
    {
        var console = app.MapGroup("/console").WithMetadata(new RequiresSession()).ExcludeFromDescription();
        console.MapGet("sign-in", IResult (string? next, string? problem) => new RazorComponentResult<SignInPage>(new { Next = Local(next), Problem = problem }));
        console.MapPost("sign-in", SignInAsync);
        console.MapGet("oidc", ChallengeAsync);
        console.MapPost("sign-out", async (HttpContext http, SessionService sessions) =>
        {
            await sessions.SignOutAsync(http);
            return Results.Redirect(SessionService.SignInPath);
        });
    }

    private static async Task<IResult> SignInAsync(string? next, HttpContext http, TokenService tokens, TokenUses uses, SessionService sessions)
    {
        if (sessions.IsFromAnotherSite(http.Request))
        {
            return Problem.Forbidden.ToResult("Sign in on the console's own page.");
        }

        if (await ReadTokenAsync(http.Request) is not { } secret)
        {
            return Problem.Malformed.ToResult("Send a form with the field 'token'.");
        }

        if (await tokens.FindAsync(secret.Trim(), http.RequestAborted) is not { } caller)
        {
            var problem = await http.CountFailedAttemptAsync(GuessKind.Tokens) is null ? "token" : "attempts";
            return Results.Redirect(SessionService.SignInPath + QueryString.Create("next", Local(next)).Add("problem", problem));
        }

        uses.Add(caller.Id, http.Request);
        await sessions.SignInAsync(http, caller);
        return Results.Redirect(Local(next));
    }

    private static async Task<string?> ReadTokenAsync(HttpRequest request)
    {
        try
        {
            return request.HasFormContentType && request.ContentLength <= 4_096
                ? (await request.ReadFormAsync(request.HttpContext.RequestAborted))["token"].FirstOrDefault()
                : null;
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException or NotSupportedException)
        {
            return null;
        }
    }

    private static async Task<IResult> ChallengeAsync(string? next, HttpContext http, OidcOptions provider)
    {
        if (provider.Authority is null)
        {
            return Problem.NotFound.ToResult();
        }

        try
        {
            await http.ChallengeAsync(OpenIdConnect.Scheme, new AuthenticationProperties { RedirectUri = Local(next) });
            return Results.Empty;
        }
        catch (Exception failure) when (!http.RequestAborted.IsCancellationRequested)
        {
            await OpenIdConnect.RecordFailureAsync(http, failure);
            return Results.Redirect(OpenIdConnect.Failed);
        }
    }

    /// <summary>Where to go after signing in: a page of the console, never another site.</summary>
    private static string Local(string? next) =>
        next is not null && next.StartsWith("/console/", StringComparison.Ordinal) && next.All(sign => sign is > ' ' and <= '~') ? next : "/console";
}
