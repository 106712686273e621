using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.StaffConsole.Accounts;

/// <summary>
/// The pages and forms of staff accounts that handle passwords, passkeys and links.
/// web/src/platform/console/account-forms.ts posts the forms. They bypass Blazor, which cannot set cookies and would
/// send every keystroke of a password.
/// </summary>
internal static class AccountEndpoints
{
    public const string ForgotPasswordPath = "/console/forgot-password";
    private const int MaxFormBytes = 16_384;

    /// <summary>Returns whether a path is one of the pages that people open before they are signed in.</summary>
    public static bool IsPublicPage(string path) =>
        path is ForgotPasswordPath or AccountLinks.InvitationPath or AccountLinks.ResetPath or AccountLinks.SetupPath;

    public static void MapAccountPages(this IEndpointRouteBuilder app)
    {
        var pages = MapConsoleGroup(app);
        pages.MapGet("invitation", IResult () => CreateLinkPage(AccountLinks.InvitationPath));
        pages.MapGet("reset", IResult () => CreateLinkPage(AccountLinks.ResetPath));
        pages.MapGet("setup", IResult () => CreateLinkPage(AccountLinks.SetupPath));
        pages.MapGet("forgot-password", IResult () => new RazorComponentResult<ForgotPasswordPage>());

        var forms = MapConsoleGroup(app).AddEndpointFilter(ReadFormAsync);
        forms.MapPost("sign-in/password", SignInWithPasswordAsync);
        forms.MapPost("sign-in/passkey/challenge", StartPasskeySignInAsync);
        forms.MapPost("sign-in/passkey", FinishPasskeySignInAsync);
        forms.MapPost("forgot-password", RequestResetAsync);
        forms.MapPost("link/check", CheckLinkAsync);
        forms.MapPost("link", UseLinkAsync);
        forms.MapPost("setup", CreateFirstAdminAsync);
        forms.MapPost("account/password", ChangePasswordAsync).RequireAuthorization();
        forms.MapPost("account/passkeys/challenge", StartAddingPasskeyAsync).RequireAuthorization();
        forms.MapPost("account/passkeys", FinishAddingPasskeyAsync).RequireAuthorization();
    }

    private static RouteGroupBuilder MapConsoleGroup(IEndpointRouteBuilder app) =>
        app.MapGroup("/console")
            .WithMetadata(new RequiresSession())
            .ExcludeFromDescription()
            .AddEndpointFilter(RejectIfDisabledAsync);

    private static RazorComponentResult<AccountLinkPage> CreateLinkPage(string path) => new(new { LinkPath = path });

    private static async ValueTask<object?> RejectIfDisabledAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) =>
        context.HttpContext.RequestServices.GetRequiredService<AccountOptions>().Enabled
            ? await next(context)
            : AccountProblems.Disabled.ToResult();

    /// <summary>Accepts only small forms from the console's own pages.</summary>
    private static async ValueTask<object?> ReadFormAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        if (http.RequestServices.GetRequiredService<SessionService>().IsCrossSite(http.Request))
        {
            return ConsoleForms.RejectCrossSite();
        }

        if (http.Request.ContentLength is not <= MaxFormBytes || await ConsoleForms.ReadAsync(http.Request) is null)
        {
            return Problem.Malformed.ToResult();
        }

        try
        {
            return await next(context);
        }
        catch (ProblemException exception)
        {
            // The exception handler would clear the Retry-After header.
            return exception.Problem.ToResult(exception.Detail);
        }
    }

    /// <summary>Returns a field of the form that <see cref="ReadFormAsync"/> has read, or empty.</summary>
    private static string GetField(this HttpContext http, string name) =>
        http.Request.Form[name].FirstOrDefault() ?? "";

    private static NextPage GetNextPage(HttpContext http) => new(ConsoleForms.GetSafeReturnUrl(http.GetField("next")));

    private static async Task<NextPage> SignInWithPasswordAsync(HttpContext http, AccountService accounts)
    {
        await accounts.SignInAsync(http, http.GetField("email"), http.GetField("password"));
        return GetNextPage(http);
    }

    private static Task<PasskeyChallenge> StartPasskeySignInAsync(HttpContext http, PasskeyService passkeys) =>
        passkeys.StartSignInAsync(http);

    private static async Task<NextPage> FinishPasskeySignInAsync(HttpContext http, PasskeyService passkeys)
    {
        await passkeys.FinishSignInAsync(http, http.GetField("challenge"), http.GetField("credential"));
        return GetNextPage(http);
    }

    private static async Task<IResult> RequestResetAsync(HttpContext http, AccountService accounts)
    {
        await accounts.RequestResetAsync(http, http.GetField("email"));
        return Results.NoContent();
    }

    private static async Task<LinkOwner> CheckLinkAsync(HttpContext http, AccountService accounts) =>
        new(await accounts.CheckLinkAsync(http, http.GetField("secret")));

    private static async Task<NextPage> UseLinkAsync(HttpContext http, AccountService accounts)
    {
        await accounts.UseLinkAsync(http, http.GetField("secret"), http.GetField("password"));
        return GetNextPage(http);
    }

    private static async Task<NextPage> CreateFirstAdminAsync(
        HttpContext http,
        AccountService accounts,
        InitialLocale initialLocale
    )
    {
        await accounts.CreateFirstAdminAsync(
            http,
            http.GetField("secret"),
            http.GetField("email"),
            http.GetField("name"),
            http.GetField("password")
        );
        var language = http.FindRequestedLanguage(ConsoleState.GeneralArea);
        await initialLocale.AdoptAsync(language, http.GetField("timeZone"), CancellationToken.None);
        return GetNextPage(http);
    }

    private static async Task<IResult> ChangePasswordAsync(HttpContext http, OwnAccountService account)
    {
        var keepPasskeysAndLinks = http.GetField("keep") is "true";
        await account.ChangePasswordAsync(
            http,
            http.GetField("current"),
            http.GetField("password"),
            keepPasskeysAndLinks
        );
        return Results.NoContent();
    }

    private static Task<PasskeyChallenge> StartAddingPasskeyAsync(HttpContext http, PasskeyService passkeys) =>
        passkeys.StartAddingAsync(http, http.GetField("name"), http.GetField("current"));

    private static async Task<IResult> FinishAddingPasskeyAsync(HttpContext http, PasskeyService passkeys)
    {
        await passkeys.FinishAddingAsync(
            http,
            http.GetField("name"),
            http.GetField("challenge"),
            http.GetField("credential")
        );
        return Results.NoContent();
    }
}

/// <summary>The page that the browser opens after a sign-in.</summary>
internal sealed record NextPage(string Next);

/// <summary>The account of a link.</summary>
/// <param name="Email">Its email address, or null if the link creates the first administrator.</param>
internal sealed record LinkOwner(string? Email);
