namespace Actors.Api.Printing;

/// <summary>Rejects a request if the PIN in its route is unknown, and rate-limits wrong PINs.</summary>
internal sealed class PinGuessFilter(PinLimiter limiter, RecentPins recent, IGrainFactory grains) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var pin = (string)http.Request.RouteValues["pin"]!;
        var needsSurname = false;
        var guess = await limiter.RunRateLimitedLookupAsync(
            limiter.GetRateLimitKey(http),
            http.Request.Query["surname"],
            surname =>
            {
                needsSurname = surname is not null;
                return ExistsAsync(pin, surname);
            },
            exists => !exists && (needsSurname || !recent.Contains(pin)),
            http.RequestAborted
        );
        return guess switch
        {
            { RetryAfter: { } wait } => http.CreateTooManyAttemptsResult(wait, guess.Problem),
            { Value: true } => await next(context),
            // The legacy API words this error differently for GET: "1 file(s) not found".
            _ when HttpMethods.IsGet(http.Request.Method) => PrintProblems.CreateFilesNotFoundResult(1).ToResult(),
            _ => PrintProblems.CreateUnknownPinResult(PinLimiter.IsWellFormed(pin) ? pin : "").ToResult(),
        };
    }

    private async Task<bool> ExistsAsync(string pin, string? surname)
    {
        if (
            !PinLimiter.IsWellFormed(pin)
            || await grains.GetPrintFileGrain(pin).GetAsync() is not { } file
            || !PrintService.MatchesSurname(file, surname)
        )
        {
            return false;
        }

        recent.Add(pin);
        return true;
    }
}
