using Microsoft.AspNetCore.Http.Connections;

namespace Actors.Api.Hubs;

/// <summary>
/// Registers each hub connection with <see cref="ConnectionRevalidator"/>, which closes the connection when its credential
/// expires or is revoked, or when its module is switched off.
/// </summary>
public sealed class HubCredentialFilter(ConnectionRevalidator connections) : IHubFilter
{
    /// <summary>
    /// Records the credential with which a module authenticated a request, in case the request opens a hub connection.
    /// The module must register an <see cref="ICredentialValidator"/> for it.
    /// </summary>
    public static void SetCredential(HttpContext http, Credential credential) =>
        http.Items[typeof(Credential)] = credential;

    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        await next(context);
        if (GetCredential(context.Context.GetHttpContext()!) is { } credential)
        {
            connections.Track(context.Context.ConnectionId, credential, context.Context.Abort);
        }

        if (context.Context.GetHttpContext()!.FindModule() is { } required)
        {
            var key = ModuleCredential.GetKey(context.Context.ConnectionId);
            connections.Track(key, new ModuleCredential(required), context.Context.Abort);
        }
    }

    public Task OnDisconnectedAsync(
        HubLifetimeContext context,
        Exception? exception,
        Func<HubLifetimeContext, Exception?, Task> next
    )
    {
        connections.Untrack(context.Context.ConnectionId);
        connections.Untrack(ModuleCredential.GetKey(context.Context.ConnectionId));
        return next(context, exception);
    }

    /// <summary>
    /// Returns the connection's credential. Returns null if there is nothing to revalidate, such as for a connection
    /// that is authorized only by a meeting's GUID.
    /// </summary>
    private static Credential? GetCredential(HttpContext http)
    {
        if (http.Items.TryGetValue(typeof(Credential), out var item) && item is Credential credential)
        {
            return credential;
        }

        if (SessionCredential.Find(http.User) is { } session)
        {
            return session;
        }

        var requiresScope = http.GetEndpoint()?.Metadata.GetMetadata<RequiredScope>() is not null;
        return requiresScope && Caller.GetId(http.User) is { } token ? new TokenCredential(token) : null;
    }
}
