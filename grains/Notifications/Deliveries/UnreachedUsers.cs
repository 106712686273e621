namespace Actors.Notifications;

/// <summary>Recipients of a message who got it on none of their devices, and have not read it.</summary>
/// <param name="Message">
/// The message's ID, which is the <c>id</c> of the request if that had one. Null for a push that Actors wrote about a
/// meeting or a print.
/// </param>
/// <param name="Items">Up to 1,000 recipients. A message can have several events, but each user is in only one.</param>
public sealed record UnreachedUsers(string? Message, IReadOnlyList<UnreachedUser> Items);

/// <summary>A recipient whom a message has not reached.</summary>
/// <param name="User">The portal's ID of the recipient.</param>
/// <param name="Reason">Why no device got the message.</param>
public sealed record UnreachedUser(string User, UnreachedReason Reason);

/// <summary>Why a message reached no device of a user.</summary>
public enum UnreachedReason
{
    /// <summary>The user has no device on which notifications are turned on.</summary>
    NoDevice,

    /// <summary>The user has muted the sender.</summary>
    Muted,

    /// <summary>Every delivery failed or expired, or its subscription had ended.</summary>
    Undelivered,
}
