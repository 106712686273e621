namespace Actors.Api.Operations;

/// <summary>What a console page observed about its route to the API.</summary>
/// <param name="Origin">The scheme, host and port in the browser's address bar.</param>
/// <param name="IsConsoleSocketBlocked">Whether a WebSocket to <c>/_blazor</c> failed.</param>
/// <param name="IsHubSocketBlocked">Whether a WebSocket below <c>/hubs/</c> failed.</param>
/// <param name="RefusedUploadBytes">
/// The size of the test upload that was answered with 413, zero if all were accepted, or null if that is unknown.
/// </param>
/// <param name="Now">The browser's clock, in Unix seconds.</param>
internal sealed record ProxyCheckRequest(
    string Origin,
    bool IsConsoleSocketBlocked = false,
    bool IsHubSocketBlocked = false,
    long? RefusedUploadBytes = null,
    uint? Now = null
);
