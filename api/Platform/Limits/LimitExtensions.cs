using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Limits;

/// <summary>Registers the rate limiters and applies them to endpoints.</summary>
public static class LimitExtensions
{
    public static void AddAttemptLimits(this IServiceCollection services)
    {
        var isSingleNode = services.GetSettings<ConnectionStringsOptions>().Actors is null;
        services.AddSingleton(provider => new AttemptCounter(
            provider.GetRequiredService<TimeProvider>(),
            isSingleNode ? null : provider.GetRequiredService<IGrainFactory>()
        ));
        services.AddSingleton<GuessLimiter>();
        services.AddSingleton<ActionLimiter>();
    }

    /// <summary>
    /// Applies <see cref="LimitsOptions.Reads"/>, if it is set, to every route that needs a scope. Call it after
    /// authorization.
    /// </summary>
    public static void UseReadLimit(this WebApplication app)
    {
        if (app.Services.GetRequiredService<LimitsOptions>().Reads is not { } max)
        {
            return;
        }

        var limit = ActionLimit.ForRequests("reads", max);
        app.Use(
            async (http, next) =>
            {
                var needsScope = http.GetEndpoint()?.Metadata.GetMetadata<RequiredScope>() is not null;
                if (needsScope && HttpMethods.IsGet(http.Request.Method))
                {
                    var caller = Caller.From(http.User).WithRequest(http).WithoutPath();
                    var limiter = http.RequestServices.GetRequiredService<ActionLimiter>();
                    await limiter.CountReadAsync(caller, caller.GetAction(), limit, about: "", http.RequestAborted);
                }

                await next(http);
            }
        );
    }

    /// <summary>
    /// Rate-limits guessing on an endpoint. A request counts as a wrong guess if the endpoint responds with the error
    /// given in <paramref name="wrongGuessProblem"/>. After too many wrong guesses, the caller gets 429 instead of that error.
    /// </summary>
    /// <remarks>
    /// A correct guess succeeds even from a rate-limited IP address, because all the readers at a venue may share that
    /// address.
    /// </remarks>
    public static TBuilder LimitAttempts<TBuilder>(this TBuilder builder, GuessKind kind, Problem wrongGuessProblem)
        where TBuilder : IEndpointConventionBuilder =>
        builder
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .AddEndpointFilter(
                async (context, next) =>
                {
                    object? result;
                    try
                    {
                        result = await next(context);
                    }
                    catch (ProblemException exception) when (exception.Problem == wrongGuessProblem)
                    {
                        result = wrongGuessProblem.ToResult(exception.Detail);
                    }

                    var isMiss =
                        result is ProblemHttpResult problem
                        && problem.ProblemDetails.Extensions.TryGetValue("code", out var code)
                        && wrongGuessProblem.Code.Equals(code);
                    if (isMiss && await context.HttpContext.CountFailedAttemptAsync(kind) is { } wait)
                    {
                        return context.HttpContext.CreateTooManyAttemptsResult(wait);
                    }

                    return result;
                }
            );

    /// <summary>Counts a failed attempt, unless the caller is already rate-limited.</summary>
    /// <returns>How long a rate-limited caller must wait, otherwise null.</returns>
    public static async ValueTask<TimeSpan?> CountFailedAttemptAsync(this HttpContext context, GuessKind kind)
    {
        var limiter = context.RequestServices.GetRequiredService<GuessLimiter>();
        var requester = limiter.GetRequester(context, kind);
        if (await limiter.GetRetryAfterAsync(kind, requester, context.RequestAborted) is { } wait)
        {
            return wait;
        }

        await limiter.RecordFailureAsync(kind, requester, context.RequestAborted);
        return null;
    }

    public static IResult CreateTooManyAttemptsResult(this HttpContext context, TimeSpan wait, Problem? problem = null)
    {
        context.SetRetryAfter(wait);
        return (problem ?? Problem.TooManyAttempts).ToResult();
    }

    public static void SetRetryAfter(this HttpContext context, TimeSpan? wait)
    {
        if (wait is { } known)
        {
            context.Response.Headers.RetryAfter = ((long)Math.Ceiling(known.TotalSeconds)).ToString(
                CultureInfo.InvariantCulture
            );
        }
    }
}
