using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>The request body of Passerelle's <c>save-reader</c>.</summary>
internal sealed class ReaderBody : ValidityBody
{
    public string? Name { get; set; }

    [JsonConverter(typeof(NamesConverter)), AlternativeNames("readableMetadata")]
    public ImmutableArray<string> ReadableMetadatas { get; set; } = [];

    /// <summary>Whether the reader checks attendees in. The specification calls this flag <c>pointage</c>.</summary>
    [AlternativeNames("enableTallying", "tally", "pointage")]
    public bool? EnableTallying { get; set; }

    [AlternativeNames("offlineRoster")]
    public bool? OfflineRoster { get; set; }

    public string? Gate { get; set; }

    public string? Direction { get; set; }

    /// <summary>The ID of an existing zone. Null keeps the zone, and an empty string means the main one.</summary>
    [KeepEmptyText]
    public string? Zone { get; set; }

    /// <summary>Whether the reader may override refusals, or null to keep that setting.</summary>
    public bool? Supervisor { get; set; }

    /// <summary>Whether the reader may add walk-ins, or null to keep that setting.</summary>
    [AlternativeNames("walkIns")]
    public bool? WalkIns { get; set; }

    /// <param name="zone">The validated <see cref="Zone"/>.</param>
    public ReaderInfo ToReader(string campaign, string defaultName, string? zone) =>
        new(
            campaign,
            Name ?? defaultName,
            ReadableMetadatas,
            EnableTallying is true,
            OfflineRoster is true,
            ValidityStart,
            ValidityEnd,
            Gate is "" ? null : Gate,
            WireNames.ParseDirection(Direction)!.Value,
            Zone: zone,
            Supervisor: Supervisor,
            WalkIns: WalkIns
        );

    protected override IEnumerable<LocalizableText> GetErrors()
    {
        if (Name is not null && !TextRules.IsValidName(Name))
        {
            yield return Translatable(
                "'{field}' must be a single line of 1 to {max} characters.",
                "name",
                TextRules.MaxNameLength
            );
        }

        if (!ReaderChangeParser.AreValidKeys(ReadableMetadatas))
        {
            yield return Translatable(
                "'readable_metadatas' must have at most {keys} keys of 1 to {max} characters.",
                ReaderChangeParser.MaxReadableKeys,
                ReaderChangeParser.MaxKeyOrGateLength
            );
        }

        if (
            !string.IsNullOrEmpty(Gate)
            && (Gate.Length > ReaderChangeParser.MaxKeyOrGateLength || !TextRules.IsValidName(Gate))
        )
        {
            yield return Translatable(
                "'{field}' must be a single line of 1 to {max} characters.",
                "gate",
                ReaderChangeParser.MaxKeyOrGateLength
            );
        }

        if (WireNames.ParseDirection(Direction) is null)
        {
            yield return Translatable("'direction' must be entry, exit or both.");
        }

        if (WalkIns is true && EnableTallying is not true)
        {
            yield return Translatable(
                "Only a scanner that checks attendees in can add walk-ins. Set 'enable_tallying' to true."
            );
        }
    }
}
