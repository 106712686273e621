namespace Actors.Api.Printing;

/// <summary>
/// Rejects a request if the PIN in its route is unknown, and rate-limits wrong PINs. A guest's file can be read with
/// its PIN, but changed only with the guest's key or the print.file.send scope.
/// </summary>
internal sealed class PinGuessFilter(
    PinLimiter limiter,
    PinExemptions exemptions,
    RecentPins recent,
    GuestFiles guests,
    IGrainFactory grains
) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var pin = (string)http.Request.RouteValues["pin"]!;
        if (await guests.AreAllOwnAsync(http, [pin]))
        {
            // The key proves that the PIN is not guessed. A guest has no surname for the limiter to ask for.
            recent.Add(pin);
            return await next(context);
        }

        var needsSurname = false;
        var guess = await limiter.RunRateLimitedLookupAsync(
            await limiter.GetRateLimitKeyAsync(http, grains),
            http.Request.Query["surname"],
            surname =>
            {
                needsSurname = surname is not null;
                return FindAsync(pin, surname);
            },
            file => file is null && (needsSurname || !recent.Contains(pin)),
            http.RequestAborted
        );
        if (
            guess.RetryAfter is not null
            && await exemptions.AreExemptAsync(http, [pin], http.Request.Query["surname"], guess.Problem)
        )
        {
            guess = new(RetryAfter: null, await FindAsync(pin, surname: null));
        }

        return guess switch
        {
            { RetryAfter: { } wait } => http.CreateTooManyAttemptsResult(wait, guess.Problem),
            { Value.IsGuest: true } when !MayAccessAnyGuestFile(http) => PrintProblems.NotTheGuest.ToResult(),
            { Value: not null } => await next(context),
            // print-api words this error differently for GET: "1 file(s) not found".
            _ when HttpMethods.IsGet(http.Request.Method) => PrintProblems.CreateFilesNotFoundResult(1).ToResult(),
            _ => PrintProblems.CreateUnknownPinResult(PinSyntax.IsWellFormed(pin) ? pin : "").ToResult(),
        };
    }

    private static bool MayAccessAnyGuestFile(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method)
        || http.IsHeadRequest()
        || Caller.HasScope(http.User, PrintScopes.FileSend);

    private async Task<PrintFileInfo?> FindAsync(string pin, string? surname)
    {
        if (
            !PinSyntax.IsWellFormed(pin)
            || await grains.GetPrintFileGrain(pin).GetAsync() is not { } file
            || !MemberRules.MatchesSurname(file, surname)
        )
        {
            return null;
        }

        recent.Add(pin);
        return file;
    }
}
