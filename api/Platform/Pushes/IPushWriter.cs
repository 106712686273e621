namespace Actors.Api.Pushes;

/// <summary>Converts a grain's live updates (<see cref="Push"/>) to SignalR messages for one hub.</summary>
public interface IPushWriter
{
    /// <summary>The version of the messages. Pages share a writer only if they expect the same version.</summary>
    int ProtocolVersion => 1;

    /// <summary>
    /// The message that tells a page to reload its data because it has missed updates. Null if that is never needed,
    /// because every update contains the full state.
    /// </summary>
    SerializedHubMessage? ReloadMessage { get; }

    /// <summary>Serializes a push once for all subscribed pages. Returns null if there is nothing to send.</summary>
    ValueTask<SerializedHubMessage?> SerializeAsync(Push push);
}
