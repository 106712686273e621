using Actors.Api.Operations;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Hubs;

/// <summary>Configures the SignalR services and limits that all hubs share.</summary>
public static class HubExtensions
{
    private const string ConnectionTokenName = "id";

    public static void AddHubs(this IServiceCollection services)
    {
        services.AddSingleton<SubscriptionRenewer>();
        services.AddSingleton<PushGroups>();
        services.AddHostedService(provider => provider.GetRequiredService<PushGroups>());
        services.AddSingleton<SlowHubCallFilter>();
        services.AddSingleton<HubExceptionFilter>();
        services.AddSingleton<HubCredentialFilter>();
        services.AddSingleton<HubCallBudgetFilter>();
        services.AddSingleton<ConnectionTokens>();
        services.AddSingleton<ConnectionLimiter>();
        services.AddSingleton(_ => new NegotiationLimiter(replenishmentPeriod: TimeSpan.FromSeconds(1)));
        services.AddLogging(logging =>
            logging.AddFilter("Microsoft.AspNetCore.SignalR.Internal.DefaultHubDispatcher", LogLevel.Critical)
        );
        services.AddSignalR(hubs =>
        {
            // Set SignalR's limit higher than needed, so that ErrorCodeHubProtocol rejects an oversized message first
            // and can report an error code.
            hubs.MaximumReceiveMessageSize = ErrorCodeHubProtocol.MaxMessageBytes * 2;
            hubs.MaximumParallelInvocationsPerClient = 4;
            hubs.AddFilter<SlowHubCallFilter>();
            hubs.AddFilter<HubExceptionFilter>();
            hubs.AddFilter<HubCredentialFilter>();
            hubs.AddFilter<HubCallBudgetFilter>();
        });
        services.AddSingleton(typeof(HubConnectionHandler<>), typeof(BudgetedHubConnectionHandler<>));
        services.AddSingleton(typeof(HubLifetimeManager<>), typeof(ConnectionExposingLifetimeManager<>));
        services.Replace(ServiceDescriptor.Singleton<IHubProtocol, ErrorCodeHubProtocol>());
    }

    /// <summary>Maps a hub whose connections are limited, and tied to the subject that opened them.</summary>
    /// <param name="getSubjectId">Returns the <see cref="HubSubject.Id"/> of an authenticated request.</param>
    /// <param name="isAnonymous">Whether the hub needs no credential.</param>
    public static HubEndpointConventionBuilder MapLimitedHub<THub>(
        this IEndpointRouteBuilder app,
        string path,
        Func<HttpContext, string> getSubjectId,
        bool isAnonymous = false
    )
        where THub : Hub
    {
        var hub = app.MapHub<THub>(path, options =>
        {
            options.AllowStatefulReconnects = false;

            // Keep this buffer small, because it does not count against the BodyBudget. A long-polling client can fill
            // it by sending data without ever polling.
            options.ApplicationMaxBufferSize = BodyBudget.MaxUncountedBytes;
        });
        hub.Add(endpoint => GuardHubEndpoint(endpoint, path, getSubjectId, isAnonymous));
        return hub;
    }

    /// <summary>Ties the requests to one of a hub's two endpoints to their subject. Every hub needs it.</summary>
    internal static void GuardHubEndpoint(
        EndpointBuilder endpoint,
        string path,
        Func<HttpContext, string> getSubjectId,
        bool isAnonymous = false
    )
    {
        var next = endpoint.RequestDelegate!;
        if (endpoint.Metadata.OfType<NegotiateMetadata>().Any())
        {
            endpoint.RequestDelegate = http => NegotiateAsync(http, GetSubject(http), next);
        }
        else
        {
            endpoint.RequestDelegate = http => UseConnectionAsync(http, GetSubject(http), next);
        }

        HubSubject GetSubject(HttpContext http) =>
            new(path, getSubjectId(http), isAnonymous, ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress));
    }

    private static Task NegotiateAsync(HttpContext http, HubSubject subject, RequestDelegate next) =>
        http.RequestServices.GetRequiredService<NegotiationLimiter>().TryAcquire(subject)
            ? http.RequestServices.GetRequiredService<ConnectionTokens>().NegotiateAsync(http, subject, next)
            : http.WriteProblemAsync(Problem.Busy);

    private static Task UseConnectionAsync(HttpContext http, HubSubject subject, RequestDelegate next)
    {
        http.Items[typeof(HubSubject)] = subject;
        var request = http.Request;
        if (!request.Query.TryGetValue(ConnectionTokenName, out var signed))
        {
            return next(http);
        }

        var others = QueryString.Create(
            request.Query.Where(pair => !pair.Key.Equals(ConnectionTokenName, StringComparison.OrdinalIgnoreCase))
        );
        if (IsWebSocket(http))
        {
            // Open a new connection, as for a client that skips negotiation. A load balancer can then send the
            // negotiation and the WebSocket to different API processes, without sticky sessions.
            request.QueryString = others;
            return next(http);
        }

        if (
            http.RequestServices.GetRequiredService<ConnectionTokens>().Verify(signed.ToString(), subject)
            is not { } token
        )
        {
            // This is also SignalR's status for a connection that it does not know.
            return http.WriteProblemAsync(Problem.NotFound);
        }

        request.QueryString = others.Add(ConnectionTokenName, token);
        return next(http);
    }

    private static bool IsWebSocket(HttpContext http) =>
        http.Request.Headers.Upgrade.ToString().Equals("websocket", StringComparison.OrdinalIgnoreCase)
        || http.Features.Get<IHttpExtendedConnectFeature>() is { IsExtendedConnect: true };
}
