namespace Actors.Api.Tallying.Doors;

/// <summary>The request to create a reader.</summary>
/// <param name="Gate">The gate under which the reader's scans are totalled.</param>
/// <param name="Direction">
/// <c>entry</c>, <c>exit</c> or <c>both</c>. Default: <c>both</c> if the zone allows re-entry after a check-out or has
/// a capacity, and otherwise <c>entry</c>.
/// </param>
/// <param name="Zone">
/// The ID of the zone for scans that name none. Default: the first of <c>zones</c>, or else <c>main</c>.
/// </param>
/// <param name="Supervisor">Whether the reader may override refusals. Default: false.</param>
/// <param name="WalkIns">Whether the reader may add walk-ins. Default: false.</param>
/// <param name="Tally">Whether the reader records scans (the default). Otherwise it only verifies certificates.</param>
/// <param name="ValidityStart">An ISO 8601 time. A time without an offset is in the campaign's time zone.</param>
/// <param name="ValidityEnd">An ISO 8601 time. A date without a time includes that whole day.</param>
/// <param name="ReadableMetadata">
/// The metadata keys that the reader may read, within the campaign's limit. If both this and <c>offlineRoster</c> are
/// omitted, the reader has the campaign's permissions. Otherwise it has only those that are sent.
/// </param>
/// <param name="OfflineRoster">Whether the reader may download all names, within the campaign's limit.</param>
/// <param name="Secret">
/// A random UUID that becomes the credential in the reader's link. Send it to make the request safe to retry: an
/// existing reader with this secret is returned unchanged. By default, one is generated.
/// </param>
/// <param name="NameSearch">
/// <c>none</c>, <c>online</c>, or <c>offline</c>, which also downloads all names. By default, a reader that records
/// scans and has the campaign's permissions can search at least online, unless the campaign forbids names.
/// </param>
/// <param name="Zones">The IDs of all zones in which the reader may scan. Default: only <c>zone</c>.</param>
public sealed record CreateReaderRequest(
    [property:
        Required,
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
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
    string? Secret = null,
    [property: RegularExpression("none|online|offline")] string? NameSearch = null,
    string[]? Zones = null
)
{
    /// <summary>Returns how the new reader differs from one with default settings.</summary>
    internal ChangeReaderRequest ToChange() =>
        new(
            Name,
            Gate,
            Direction,
            Zone,
            Supervisor,
            WalkIns,
            Tally,
            ValidityStart,
            ValidityEnd,
            ReadableMetadata,
            OfflineRoster,
            NameSearch: NameSearch,
            Zones: Zones
        );
}
