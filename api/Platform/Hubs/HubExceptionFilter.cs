namespace Actors.Api.Hubs;

/// <summary>
/// Converts exceptions from hub methods to errors with a code, and logs them. Outages are logged as warnings and
/// unexpected exceptions as errors. A <see cref="ProblemException"/> is not logged.
/// </summary>
/// <remarks>This replaces SignalR's own logging of failed calls, which would log all of them as errors.</remarks>
internal sealed partial class HubExceptionFilter(RequestFailures failures, ILogger<HubExceptionFilter> logger)
    : IHubFilter
{
    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        try
        {
            var result = await next(invocationContext);
            failures.Record(invocationContext.HubMethodName, hasFailed: false);
            return result;
        }
        catch (ProblemException exception)
        {
            throw HubProblems.CreateException(exception.Problem, exception.Detail);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            failures.Record(invocationContext.HubMethodName, hasFailed: true);
            LogOutage(exception, invocationContext.HubMethodName);
            throw HubProblems.CreateException(Problem.Unavailable);
        }
        catch (Exception exception) when (exception is not (HubException or OperationCanceledException))
        {
            failures.Record(invocationContext.HubMethodName, hasFailed: true);
            LogBug(exception, invocationContext.HubMethodName);
            throw HubProblems.CreateException(Problem.Internal);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Method} could not be served.")]
    private partial void LogOutage(Exception exception, string method);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} failed.")]
    private partial void LogBug(Exception exception, string method);
}
