namespace Actors.Api.Hubs;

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
