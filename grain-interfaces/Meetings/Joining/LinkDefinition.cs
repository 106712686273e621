namespace Actors.Meetings;

/// <summary>
/// The definition of a personal link, which lets one named participant join a meeting. Only its times can change after
/// the link is created, when the meeting is moved.
/// </summary>
/// <param name="Id">
/// The ID that the API client chose for the link. Two active links of a meeting cannot have the same ID.
/// </param>
/// <param name="Name">The participant's display name.</param>
/// <param name="Email">The recipient of the invitation, or null.</param>
/// <param name="User">
/// The user of the notification service who gets reminders, changes and a cancellation, or null.
/// </param>
/// <param name="IsSingle">Whether the link can be used only once.</param>
/// <param name="NotBefore">When the link becomes valid, or null if only the meeting's own time limits apply.</param>
/// <param name="NotAfter">When the link expires, or null if only the meeting's own time limits apply.</param>
/// <param name="Locale">The language of the invitation and the reminder, as a BCP 47 tag.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-content")]
public sealed record LinkDefinition(
    string Id,
    MeetingRole Role,
    string Name,
    string? Email,
    string? User,
    bool IsSingle,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    string Locale
)
{
    /// <summary>Returns the ID of the link with which a staff member joins from the console.</summary>
    public static string GetOwnHostId(string name) => $"host {name}";
}
