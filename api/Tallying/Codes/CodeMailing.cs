namespace Actors.Api.Tallying;

/// <summary>The progress of emailing QR codes to a campaign's attendees.</summary>
/// <param name="HasMailServer">Whether Mail:Host is set.</param>
/// <param name="IsPaused">Whether sending is paused because Mail:Enabled is false.</param>
/// <param name="Subject">The subject of the latest QR code emails, or null if none have been requested.</param>
public sealed record CodeMailing(
    string CampaignName,
    bool HasMailServer,
    bool IsPaused,
    string? Subject,
    string? Text,
    CodeMailCounts Counts
);
