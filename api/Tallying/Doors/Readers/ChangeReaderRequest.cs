namespace Actors.Api.Tallying.Doors;

/// <summary>The request to change a reader. Properties that are omitted or null are left unchanged.</summary>
/// <param name="Gate">The gate under which the reader's scans are totalled, or an empty string for none.</param>
/// <param name="Direction"><c>entry</c>, <c>exit</c> or <c>both</c>.</param>
/// <param name="Zone">
/// The ID of the default zone. If the reader does not have it yet, it becomes its only zone.
/// </param>
/// <param name="Supervisor">Whether the reader may override refusals.</param>
/// <param name="WalkIns">Whether the reader may add walk-ins.</param>
/// <param name="Tally">Whether the reader records scans. Otherwise it only verifies, and cannot add walk-ins.</param>
/// <param name="ValidityStart">
/// An ISO 8601 time, or an empty string for no limit. A time without an offset is in the campaign's time zone.
/// </param>
/// <param name="ValidityEnd">Like <c>validityStart</c>. A date without a time includes that whole day.</param>
/// <param name="ReadableMetadata">The metadata keys that the reader may read, within the campaign's limit.</param>
/// <param name="OfflineRoster">Whether the reader may download all names, within the campaign's limit.</param>
/// <param name="FollowsCampaign">
/// Whether the reader has the campaign's permissions instead of its own. Sending <c>readableMetadata</c> or
/// <c>offlineRoster</c> sets it to false.
/// </param>
/// <param name="NameSearch"><c>none</c>, <c>online</c>, or <c>offline</c>, which also downloads all names.</param>
/// <param name="Zones">
/// The IDs of all zones in which the reader may scan. If they omit the default zone, the first takes its place.
/// </param>
public sealed record ChangeReaderRequest(
    [property:
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Name = null,
    [property:
        StringLength(ReaderChangeParser.MaxKeyOrGateLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Gate = null,
    [property: RegularExpression("entry|exit|both")] string? Direction = null,
    string? Zone = null,
    bool? Supervisor = null,
    bool? WalkIns = null,
    bool? Tally = null,
    string? ValidityStart = null,
    string? ValidityEnd = null,
    string[]? ReadableMetadata = null,
    bool? OfflineRoster = null,
    bool? FollowsCampaign = null,
    [property: RegularExpression("none|online|offline")] string? NameSearch = null,
    string[]? Zones = null
);
