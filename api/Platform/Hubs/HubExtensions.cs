using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Hubs;

/// <summary>Configures the SignalR services and limits that all hubs share.</summary>
public static class HubExtensions
{
    public static void AddHubs(this IServiceCollection services)
    {
        services.AddSingleton<SubscriptionRenewer>();
        services.AddSingleton<PushGroups>();
        services.AddHostedService(provider => provider.GetRequiredService<PushGroups>());
        services.AddSingleton<HubExceptionFilter>();
        services.AddSingleton<HubCredentialFilter>();
        services.AddSingleton<HubCallBudgetFilter>();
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
            hubs.AddFilter<HubExceptionFilter>();
            hubs.AddFilter<HubCredentialFilter>();
            hubs.AddFilter<HubCallBudgetFilter>();
        });
        services.AddSingleton(typeof(HubConnectionHandler<>), typeof(BudgetedHubConnectionHandler<>));
        services.AddSingleton(typeof(HubLifetimeManager<>), typeof(ConnectionExposingLifetimeManager<>));
        services.Replace(ServiceDescriptor.Singleton<IHubProtocol, ErrorCodeHubProtocol>());
    }

    /// <summary>
    /// Maps a hub, and limits the memory used by clients that start to connect but never finish. Negotiate requests are
    /// rate-limited, and each connection's buffer is small.
    /// </summary>
    public static HubEndpointConventionBuilder MapLimitedHub<THub>(this IEndpointRouteBuilder app, string path)
        where THub : Hub
    {
        var limiter = app.ServiceProvider.GetRequiredService<NegotiationLimiter>();
        var hub = app.MapHub<THub>(path, options =>
        {
            options.AllowStatefulReconnects = false;

            // Keep this buffer small, because it does not count against the BodyBudget. A long-polling client can fill
            // it by sending data without ever polling.
            options.ApplicationMaxBufferSize = BodyBudget.MaxUncountedBytes;
        });
        hub.Add(endpoint =>
        {
            var next = endpoint.RequestDelegate!;
            if (endpoint.Metadata.OfType<NegotiateMetadata>().Any())
            {
                endpoint.RequestDelegate = http =>
                    limiter.TryAcquire(path, http) ? next(http) : http.WriteProblemAsync(Problem.Busy);
            }
            else
            {
                endpoint.RequestDelegate = http => next(IgnoreNegotiationForWebSocket(http));
            }
        });
        return hub;
    }

    /// <summary>
    /// Makes a WebSocket open a new connection, as it does for a client that skips negotiation. A load balancer can
    /// then send the negotiation and the WebSocket to different API processes (ADR 142).
    /// </summary>
    private static HttpContext IgnoreNegotiationForWebSocket(HttpContext http)
    {
        const string ConnectionToken = "id";
        var request = http.Request;
        var isWebSocket =
            request.Headers.Upgrade.ToString().Equals("websocket", StringComparison.OrdinalIgnoreCase)
            || http.Features.Get<IHttpExtendedConnectFeature>() is { IsExtendedConnect: true };
        if (isWebSocket && request.Query.ContainsKey(ConnectionToken))
        {
            request.QueryString = QueryString.Create(request.Query.Where(pair => pair.Key != ConnectionToken));
        }

        return http;
    }
}
