namespace Actors.Api.Pushes;

/// <summary>Converts a grain's live updates (<see cref="Push"/>) to SignalR messages for one hub.</summary>
internal interface IPushWriter
{
    /// <summary>
    /// The message that tells a page to reload its data because it has missed updates. Null if every message contains
    /// the full state, so that missing one does no harm.
    /// </summary>
    SerializedHubMessage? ReloadMessage { get; }

    /// <summary>Serializes a push once for all subscribed pages. Returns null if there is nothing to send.</summary>
    ValueTask<SerializedHubMessage?> WriteAsync(Push push);
}
