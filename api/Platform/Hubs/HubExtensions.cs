using Microsoft.AspNetCore.Http.Connections;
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
