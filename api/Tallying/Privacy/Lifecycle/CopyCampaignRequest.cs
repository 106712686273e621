namespace Actors.Api.Tallying.Privacy;

/// <summary>The request to copy a campaign without its attendees and scans.</summary>
/// <param name="Name">The name of the copy. Its slug is derived from it.</param>
/// <param name="StartDate">
/// The copy's first day, as <c>yyyy-MM-dd</c>. All dates move by the same number of days, and keep their time of day in
/// the campaign's time zone. If it is omitted, the dates stay the same.
/// </param>
/// <param name="WithReaders">Whether to copy the readers that have not expired. They get new links.</param>
public sealed record CopyCampaignRequest(
    [property:
        Required,
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    string? StartDate = null,
    bool WithReaders = false
);
