namespace Actors.Api.Pushes;

/// <summary>Converts a grain's pushes to the messages of a hub.</summary>
internal interface IPushWriter
{
    /// <summary>
    /// The message that makes a page reload its data after it has missed pushes. Null if every message contains the
    /// full state, in which case the oldest queued messages can be dropped.
    /// </summary>
    SerializedHubMessage? Missed { get; }

    /// <summary>Serializes a push once for all subscribed pages. Returns null if there is nothing to send.</summary>
    ValueTask<SerializedHubMessage?> WriteAsync(Push push);
}
