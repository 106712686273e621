namespace Actors.Api.Tallying.Events;

/// <summary>The request to create or update a campaign. Omitted properties are left unchanged.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Capacity">The capacity of the zone <c>main</c>, or 0 for no limit.</param>
/// <param name="Gates">The gate names that the console offers when configuring a reader.</param>
/// <param name="ReadableMetadata">
/// The certificate metadata keys that readers may see. All other keys are hidden from them.
/// </param>
/// <param name="OfflineRoster">Whether readers may download certificate data in advance for offline use.</param>
/// <param name="TimeZone">
/// The IANA time zone of the campaign's days and opening times, such as <c>Europe/Paris</c>. A new campaign has the
/// organisation's time zone.
/// </param>
/// <param name="StartDate">
/// The first day, as <c>yyyy-MM-dd</c>, or an empty string to remove it. The dates do not restrict entry.
/// Dates and times are ignored while the campaign has sessions, because they follow these.
/// </param>
/// <param name="EndDate">The last day, as <c>yyyy-MM-dd</c>, or an empty string to remove it.</param>
/// <param name="Place">Where the event takes place, or an empty string to remove it.</param>
/// <param name="OfflineGuessableBarcodes">
/// Whether readers may check short barcodes offline. Anyone with a reader's link can then work out these barcodes. By
/// default, they are checked online only.
/// </param>
/// <param name="StartTime">
/// When the event starts, as <c>HH:mm</c> in its time zone, or an empty string if it lasts all day.
/// </param>
/// <param name="EndTime">When it ends, up to <c>24:00</c> or after midnight, or an empty string to remove it.</param>
/// <param name="Description">Plain text for attendees, of up to 2,000 characters. An empty string removes it.</param>
/// <param name="SharesMetadata">
/// Whether the readable metadata, except email addresses and ticket numbers, is also shown at the desk, searched, and
/// downloaded with the names. Until this is set, only <c>company</c> is.
/// </param>
/// <param name="Notify">
/// Whether the holders of tickets and the waiting list get an email if the dates, the times or the place are replaced.
/// </param>
public sealed record SaveCampaign(
    [property:
        Required,
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property: Range(0, EntryRulesParser.MaxCapacity)] int? Capacity = null,
    string[]? Gates = null,
    string[]? ReadableMetadata = null,
    bool? OfflineRoster = null,
    string? TimeZone = null,
    string? StartDate = null,
    string? EndDate = null,
    string? Place = null,
    bool? OfflineGuessableBarcodes = null,
    string? StartTime = null,
    string? EndTime = null,
    string? Description = null,
    bool? SharesMetadata = null,
    bool Notify = true
)
{
    internal const int MaxGatesOrMetadataKeys = 64;
    internal const int MaxDescriptionLength = 2_000;
}
