namespace Actors.Printing;

/// <summary>A member's personal virtual printer, which accepts documents by IPP or email.</summary>
/// <param name="Id">The hash of the secret key in the printer's URL.</param>
/// <param name="Surname">
/// The member's surname when the printer was created. It detects an import that gave the number to another person.
/// </param>
/// <param name="Language">The language of notifications and emails: en, fr or ru.</param>
/// <param name="Mail">The confirmed email address from which the member can send files, or null.</param>
internal sealed record PersonalPrinter(string Id, long Member, string Surname, string Language, string? Mail)
{
    /// <summary>
    /// The prefix of the internal user names to which PIN notifications are sent. Portals cannot obtain tokens for
    /// these users, and staff cannot read their messages.
    /// </summary>
    public const string UserPrefix = "actors-printer:";

    public string User => UserPrefix + Id[..24];

    public static bool IsUser(string? user) => user?.StartsWith(UserPrefix, StringComparison.Ordinal) is true;
}
