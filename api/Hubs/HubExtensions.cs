using Actors.Api.Notifications;
using Actors.Api.Tallying;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Hubs;

/// <summary>Configures the SignalR services and limits that all hubs share.</summary>
internal static class HubExtensions
{
    public static void AddHubs(this IServiceCollection services)
    {
        services.AddSingleton<SubscriptionRenewer>();
        services.AddSingleton<PushGroups>();
        services.AddHostedService(provider => provider.GetRequiredService<PushGroups>());
        services.AddSingleton<HubExceptionFilter>();
        services.AddSingleton<HubCredentialFilter>();
        services.AddSingleton<HubCallBudget>();
        services.AddSingleton(_ => new NegotiationLimiter(replenishmentPeriod: TimeSpan.FromSeconds(1)));
        services.AddLogging(logging =>
            logging.AddFilter("Microsoft.AspNetCore.SignalR.Internal.DefaultHubDispatcher", LogLevel.Critical)
        );
        services.AddSignalR(hubs =>
        {
            // CodedHubProtocol enforces the actual, lower limit and reports it with an error code.
            hubs.MaximumReceiveMessageSize = CodedHubProtocol.MaxMessageBytes * 2;
            hubs.MaximumParallelInvocationsPerClient = 4;
            hubs.AddFilter<HubExceptionFilter>();
            hubs.AddFilter<HubCredentialFilter>();
            hubs.AddFilter<HubCallBudget>();
        });
        services.AddSingleton(typeof(HubConnectionHandler<>), typeof(BudgetedHubConnectionHandler<>));
        services.AddSingleton(typeof(HubLifetimeManager<>), typeof(ConnectionExposingLifetimeManager<>));
        services.Replace(ServiceDescriptor.Singleton<IHubProtocol, CodedHubProtocol>());
    }

    /// <summary>Maps a hub, with limits on what a client can leave behind before its connection starts.</summary>
    public static HubEndpointConventionBuilder MapLimitedHub<THub>(this IEndpointRouteBuilder app, string path)
        where THub : Hub
    {
        var limiter = app.ServiceProvider.GetRequiredService<NegotiationLimiter>();
        var hub = app.MapHub<THub>(path, options =>
        {
            options.AllowStatefulReconnects = false;

            // Data that is posted before the first poll waits here, where the body budget cannot see it.
            options.ApplicationMaxBufferSize = BodyBudget.FreeBytes;
        });
        hub.Add(endpoint =>
        {
            if (endpoint.Metadata.OfType<NegotiateMetadata>().Any())
            {
                var negotiate = endpoint.RequestDelegate!;
                endpoint.RequestDelegate = http =>
                    limiter.TryAcquire(path, http) ? negotiate(http) : http.WriteProblemAsync(Problem.Unavailable);
            }
        });
        return hub;
    }
}

/// <summary>Creates hub exceptions whose message starts with the same error code as the HTTP problem.</summary>
internal static class HubProblems
{
    public static HubException CreateException(Problem problem, string? detail = null) =>
        new($"{problem.Code}: {detail ?? problem.Title}");
}

/// <summary>
/// Exposes each <see cref="HubConnectionContext"/> as a connection feature, so that hubs can write pre-serialized
/// messages to it.
/// </summary>
internal sealed class ConnectionExposingLifetimeManager<THub>(ILogger<DefaultHubLifetimeManager<THub>> logger)
    : DefaultHubLifetimeManager<THub>(logger)
    where THub : Hub
{
    public override Task OnConnectedAsync(HubConnectionContext connection)
    {
        connection.Features.Set(connection);
        return base.OnConnectedAsync(connection);
    }
}

/// <summary>
/// Converts exceptions from hub methods to error codes. Expected problems are not logged, outages are logged as
/// warnings and all other exceptions as errors. SignalR's own logging of failed calls makes no such distinction and is
/// disabled.
/// </summary>
internal sealed partial class HubExceptionFilter(ILogger<HubExceptionFilter> logger) : IHubFilter
{
    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        try
        {
            return await next(invocationContext);
        }
        catch (ProblemException exception)
        {
            throw HubProblems.CreateException(exception.Problem, exception.Detail);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            LogOutage(exception, invocationContext.HubMethodName);
            throw HubProblems.CreateException(Problem.Unavailable);
        }
        catch (Exception exception) when (exception is not (HubException or OperationCanceledException))
        {
            LogBug(exception, invocationContext.HubMethodName);
            throw HubProblems.CreateException(Problem.Internal);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Method} could not be served.")]
    private partial void LogOutage(Exception exception, string method);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} failed.")]
    private partial void LogBug(Exception exception, string method);
}

/// <summary>Tracks each hub connection's credential, so that it is closed on expiry or revocation.</summary>
internal sealed class HubCredentialFilter(OpenConnections connections) : IHubFilter
{
    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        await next(context);
        if (GetCredential(context.Context.GetHttpContext()!) is { } credential)
        {
            connections.Add(context.Context.ConnectionId, credential, context.Context.Abort);
        }
    }

    public Task OnDisconnectedAsync(
        HubLifetimeContext context,
        Exception? exception,
        Func<HubLifetimeContext, Exception?, Task> next
    )
    {
        connections.Remove(context.Context.ConnectionId);
        return next(context, exception);
    }

    /// <summary>Returns the connection's credential, or null if it cannot be revoked, like a meeting's GUID.</summary>
    private static Credential? GetCredential(HttpContext http)
    {
        if (
            http.Items.TryGetValue(typeof(UserCaller), out var caller)
            && caller is UserCaller { Expires: { } expires } user
        )
        {
            return new UserCredential(user.User, expires);
        }

        if (SessionService.GetSessionId(http.User) is { } session)
        {
            return new SessionCredential(session);
        }

        var requiresScope = http.GetEndpoint()?.Metadata.GetMetadata<RequiredScope>() is not null;
        if (requiresScope && Caller.GetId(http.User) is { } token)
        {
            return new TokenCredential(token);
        }

        return Uuids.TryParse(http.Request.Query["reader"], out var reader) ? new ReaderCredential(reader) : null;
    }
}
