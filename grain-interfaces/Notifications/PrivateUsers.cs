namespace Actors.Notifications;

/// <summary>
/// The notification users that the product creates for itself, currently to send print PINs. Portals cannot obtain
/// tokens for these users, and staff cannot read their messages.
/// </summary>
public static class PrivateUsers
{
    /// <summary>The prefix of their ids. It is stored, so it must not change.</summary>
    public const string Prefix = "actors-printer:";

    /// <summary>Returns whether a user id belongs to a private user.</summary>
    public static bool IsPrivate(string? user) => user?.StartsWith(Prefix, StringComparison.Ordinal) is true;
}
