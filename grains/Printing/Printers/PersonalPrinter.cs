using Actors.Notifications;

namespace Actors.Printing;

/// <summary>A member's personal virtual printer, which accepts documents by IPP or email.</summary>
/// <param name="Id">The hash of the printer's key. The key is the secret part of the printer's IPP address.</param>
/// <param name="Surname">
/// The member's surname when the printer was created. If an import gives the member's number to another person, the
/// surname no longer matches and the printer stops working.
/// </param>
/// <param name="Language">The BCP 47 tag of the language of notifications, emails and status messages.</param>
/// <param name="Mail">The confirmed email address from which the member can send files, or null.</param>
public sealed record PersonalPrinter(string Id, long Member, string Surname, string Language, string? Mail)
{
    /// <summary>
    /// The ID under which the notification service knows this printer's owner. The owner is notified of each file's
    /// PIN.
    /// </summary>
    public string NotificationUserId => ReservedUserIds.Prefix + Id[..24];
}
