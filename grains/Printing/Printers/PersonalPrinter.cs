using Actors.Notifications;

namespace Actors.Printing;

/// <summary>A member's personal virtual printer, which accepts documents by IPP or email.</summary>
/// <param name="Id">The hash of the secret key in the printer's URL.</param>
/// <param name="Surname">
/// The member's surname when the printer was created. It detects an import that gave the number to another person.
/// </param>
/// <param name="Language">The language of notifications and emails: en, fr or ru.</param>
/// <param name="Mail">The confirmed email address from which the member can send files, or null.</param>
public sealed record PersonalPrinter(string Id, long Member, string Surname, string Language, string? Mail)
{
    /// <summary>The notification user to which this printer's PINs are sent.</summary>
    public string User => PrivateUsers.Prefix + Id[..24];
}
