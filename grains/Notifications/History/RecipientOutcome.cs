namespace Actors.Notifications;

/// <summary>The outcome of a message for one recipient, with the outcome on each of the recipient's devices.</summary>
/// <param name="Read">When the user read or dismissed the message, or null.</param>
public sealed record RecipientOutcome(
    string User,
    ListedMessage Message,
    DateTimeOffset? Read,
    IReadOnlyList<DevicePushOutcome> Devices
);
