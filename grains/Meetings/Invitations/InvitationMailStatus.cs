namespace Actors.Meetings;

/// <summary>The delivery status of the latest email for a personal link.</summary>
/// <param name="LinkNumber">The link's number within the meeting. The link's key starts with this number.</param>
/// <param name="SentAt">When the mail server accepted the email, or null.</param>
public sealed record InvitationMailStatus(
    string LinkNumber,
    string Email,
    MailState State,
    string? Error,
    DateTimeOffset? SentAt = null
);
