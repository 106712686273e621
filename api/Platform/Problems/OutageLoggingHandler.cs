using Microsoft.AspNetCore.Diagnostics;

namespace Actors.Api.Problems;

/// <summary>Logs outages as warnings, because they are expected and result in a 503 response.</summary>
internal sealed partial class OutageLoggingHandler(ILogger<OutageLoggingHandler> logger) : IExceptionHandler
{
    public ValueTask<bool> TryHandleAsync(
        HttpContext httpContext,
        Exception exception,
        CancellationToken cancellationToken
    )
    {
        var cause = (exception as ProblemException)?.Cause ?? exception;
        if (Outages.IsOutage(cause))
        {
            // The exception handler middleware has already cleared the request's own endpoint.
            LogOutage(cause, httpContext.Features.Get<IExceptionHandlerFeature>()?.Endpoint?.DisplayName);
        }

        return ValueTask.FromResult(false);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Endpoint} could not be served.")]
    private partial void LogOutage(Exception exception, string? endpoint);
}
