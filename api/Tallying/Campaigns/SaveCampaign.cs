namespace Actors.Api.Tallying;

/// <summary>The request to create or update a campaign. Omitted properties are left unchanged.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Capacity">The maximum occupancy, or 0 for no maximum. It is displayed but not enforced.</param>
/// <param name="Gates">The gate names that the console offers when configuring a reader.</param>
/// <param name="ReadableMetadata">
/// The certificate metadata keys that readers may see. All other keys are hidden from them.
/// </param>
/// <param name="OfflineRoster">Whether readers may download certificate data in advance for offline use.</param>
public sealed record SaveCampaign(
    [property:
        Required,
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property: Range(0, 10_000_000)] int? Capacity = null,
    string[]? Gates = null,
    string[]? ReadableMetadata = null,
    bool? OfflineRoster = null
)
{
    internal const int MaxGatesOrMetadataKeys = 64;
}
