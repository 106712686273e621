namespace Actors.TestKit;

/// <summary>A call from a hub to its client.</summary>
/// <param name="Method">The name of the client method.</param>
/// <param name="Argument">The call's only argument.</param>
public sealed record HubEvent(string Method, JsonElement Argument);
