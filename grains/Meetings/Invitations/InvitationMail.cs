namespace Actors.Meetings;

/// <summary>The delivery status of the latest email for a personal link.</summary>
/// <param name="Link">The link's number, which is also the prefix of its key.</param>
public sealed record InvitationMail(string Link, string Email, MailState State, string? Error);
