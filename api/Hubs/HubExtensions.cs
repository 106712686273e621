using Actors.Api.Notifications;
using Actors.Api.Tallying;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Hubs;

/// <summary>What all hubs share.</summary>
internal static class HubExtensions
{
    public static void AddHubs(this IServiceCollection services)
    {
        services.AddSingleton<Renewals>();
        services.AddSingleton<PushGroups>();
        services.AddHostedService(provider => provider.GetRequiredService<PushGroups>());
        services.AddSingleton<HubFailures>();
        services.AddSingleton<HubCredentials>();
        services.AddSingleton<HubCallBudget>();
        services.AddSingleton(_ => new NegotiationLimiter(replenishmentPeriod: TimeSpan.FromSeconds(1)));
        services.AddLogging(logging =>
            logging.AddFilter("Microsoft.AspNetCore.SignalR.Internal.DefaultHubDispatcher", LogLevel.Critical)
        );
        services.AddSignalR(hubs =>
        {
            // the protocol refuses by its own, smaller limit, and says so
            hubs.MaximumReceiveMessageSize = CodedHubProtocol.MaxMessageBytes * 2;
            hubs.MaximumParallelInvocationsPerClient = 4;
            hubs.AddFilter<HubFailures>();
            hubs.AddFilter<HubCredentials>();
            hubs.AddFilter<HubCallBudget>();
        });
        services.AddSingleton(typeof(HubConnectionHandler<>), typeof(BudgetedHubConnectionHandler<>));
        services.AddSingleton(typeof(HubLifetimeManager<>), typeof(HubLifetimes<>));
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

/// <summary>Problems of hubs: the message starts with the same code as on HTTP.</summary>
internal static class HubProblems
{
    public static HubException Refuse(Problem problem, string? detail = null) =>
        new($"{problem.Code}: {detail ?? problem.Title}");
}

/// <summary>Lets a hub reach its connections themselves, which take bytes that are written already.</summary>
internal sealed class HubLifetimes<THub>(ILogger<DefaultHubLifetimeManager<THub>> log)
    : DefaultHubLifetimeManager<THub>(log)
    where THub : Hub
{
    public override Task OnConnectedAsync(HubConnectionContext connection)
    {
        connection.Features.Set(connection);
        return base.OnConnectedAsync(connection);
    }
}

/// <summary>
/// Problems are answers and not logged; outages are told by their code; what is neither is a bug and logged as one.
/// The framework's own log of failed calls, which knows no difference, is off.
/// </summary>
internal sealed partial class HubFailures(ILogger<HubFailures> log) : IHubFilter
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
        catch (ProblemException refused)
        {
            throw HubProblems.Refuse(refused.Problem, refused.Detail);
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            LogOutage(failure, invocationContext.HubMethodName);
            throw HubProblems.Refuse(Problem.Unavailable);
        }
        catch (Exception failure) when (failure is not (HubException or OperationCanceledException))
        {
            LogBug(failure, invocationContext.HubMethodName);
            throw HubProblems.Refuse(Problem.Internal);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Method} could not be served.")]
    private partial void LogOutage(Exception failure, string method);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Method} failed.")]
    private partial void LogBug(Exception failure, string method);
}

/// <summary>Has every hub's connections ended when what they came in by is good no more.</summary>
internal sealed class HubCredentials(OpenConnections connections) : IHubFilter
{
    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        await next(context);
        if (CredentialOf(context.Context.GetHttpContext()!) is { } credential)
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

    /// <summary>What let it in; null for what cannot be taken back, such as the guid of a meeting.</summary>
    private static Credential? CredentialOf(HttpContext http) =>
        http.Items.TryGetValue(typeof(UserCaller), out var caller) && caller is UserCaller { Expires: { } expires } user
            ? new UserCredential(user.User, expires)
        : SessionService.IdOf(http.User) is { } session ? new SessionCredential(session)
        : http.GetEndpoint()?.Metadata.GetMetadata<RequiredScope>() is not null && Caller.IdOf(http.User) is { } token
            ? new TokenCredential(token)
        : Uuids.TryParse(http.Request.Query["reader"], out var reader) ? new ReaderCredential(reader)
        : null;
}
