namespace Actors.Notifications;

/// <summary>The outcome of a message for one user.</summary>
/// <param name="Read">When the user acknowledged or dismissed it, or null.</param>
public sealed record PushReceipt(
    string User,
    ListedMessage Message,
    DateTimeOffset? Read,
    IReadOnlyList<DevicePushOutcome> Devices
);
