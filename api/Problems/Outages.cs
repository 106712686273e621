using Microsoft.AspNetCore.Diagnostics;

namespace Actors.Api.Problems;

/// <summary>Failures of storage or grains, not of the request: they are told as 503 wherever they end up.</summary>
internal static class Outages
{
    /// <summary>What says nothing of the request: it may be sent again.</summary>
    public static bool Include(Exception failure) =>
        failure is (IOException and not BadHttpRequestException) or TimeoutException or OrleansException;
}

/// <summary>Logs outages, which are expected and answered with 503.</summary>
internal sealed partial class OutageLog(ILogger<OutageLog> log) : IExceptionHandler
{
    public ValueTask<bool> TryHandleAsync(
        HttpContext httpContext,
        Exception exception,
        CancellationToken cancellationToken
    )
    {
        if (Outages.Include(exception))
        {
            LogOutage(exception, httpContext.GetEndpoint()?.DisplayName);
        }

        return ValueTask.FromResult(false);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Endpoint} could not be served.")]
    private partial void LogOutage(Exception failure, string? endpoint);
}
