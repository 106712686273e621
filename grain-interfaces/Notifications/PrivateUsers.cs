namespace Actors.Notifications;

/// <summary>
/// Recognizes the user IDs that Actors reserves for itself. It uses them to notify members of their print PINs. API
/// clients cannot get tokens for these users, and staff cannot read the body of their messages.
/// </summary>
public static class PrivateUsers
{
    /// <summary>The prefix of an internal recipient's user ID. It is stored, so it must not change.</summary>
    public const string Prefix = "actors-printer:";

    /// <summary>Returns whether a user ID belongs to an internal recipient.</summary>
    public static bool IsPrivate(string? user) => user?.StartsWith(Prefix, StringComparison.Ordinal) is true;
}
