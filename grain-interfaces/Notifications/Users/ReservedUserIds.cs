namespace Actors.Notifications;

/// <summary>
/// Recognizes the user IDs that are reserved for personal printers. Actors sends a member's print PINs to such a user.
/// To keep the PINs secret, API clients cannot get tokens for these users, and staff cannot read their message bodies.
/// </summary>
public static class ReservedUserIds
{
    /// <summary>The prefix of every reserved user ID. It is stored, so it must not change.</summary>
    public const string Prefix = "actors-printer:";

    /// <summary>Returns whether a user ID is reserved for a personal printer.</summary>
    public static bool IsReserved(string? user) => user?.StartsWith(Prefix, StringComparison.Ordinal) is true;
}
