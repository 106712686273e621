namespace Actors.Api.Tallying.Mail;

/// <summary>The progress of emailing tickets to a campaign's attendees.</summary>
/// <param name="HasMailServer">Whether a mail server is set up.</param>
/// <param name="IsPaused">Whether sending is paused because Mail:Enabled is false.</param>
/// <param name="Subject">The saved subject, or null if no message has been saved or sent.</param>
/// <param name="Language">The saved language, or null for the installation's language.</param>
/// <param name="SampleUrl">The page of a sample ticket, which no scanner accepts. It requires no token.</param>
/// <param name="SamplePdfUrl">The PDF of the sample ticket.</param>
/// <param name="EstimatedEnd">
/// When the queued emails will have been sent, given the limits of the mail account and the other mailings. Null if none
/// is queued, or if sending is paused.
/// </param>
public sealed record TicketMailing(
    string CampaignName,
    bool HasMailServer,
    bool IsPaused,
    string? Subject,
    string? Text,
    TicketMailCounts Counts,
    string? Language = null,
    string? SampleUrl = null,
    string? SamplePdfUrl = null,
    DateTimeOffset? EstimatedEnd = null
);
