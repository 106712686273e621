using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>Until when something is good; with the seed's names or ours, as all that the staff sends.</summary>
internal abstract class ValidityBody : IValidatableObject
{
    [JsonConverter(typeof(TimeConverter)), AlsoNamed("validityStart")]
    public DateTimeOffset? ValidityStart { get; set; }

    [JsonConverter(typeof(TimeConverter)), AlsoNamed("validityEnd")]
    public DateTimeOffset? ValidityEnd { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Problems()
            .Append(ValidityStart >= ValidityEnd ? "'validity_end' is not after 'validity_start'." : null)
            .OfType<string>()
            .Select(problem => new ValidationResult(problem));

    /// <summary>What is wrong with the other members; null for each that is right.</summary>
    protected abstract IEnumerable<string?> Problems();
}

/// <summary>A certificate to save.</summary>
internal sealed class CertificateBody : ValidityBody
{
    private const int MaxKeyLength = 100;

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Data { get; set; } = [];

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Metadata { get; set; } = [];

    public SaveCertificate ToCommand(string campaign) => new(campaign, Data, Metadata, ValidityStart, ValidityEnd);

    protected override IEnumerable<string?> Problems() =>
        Data.Concat(Metadata)
            .Select(text =>
                text.Key.Length is 0 or > MaxKeyLength || !Texts.IsLine(text.Key)
                    ? $"A name in 'data' or 'metadata' is not 1 to {MaxKeyLength} characters in one line."
                : !Texts.IsProse(text.Value) ? $"'{text.Key}' has control characters."
                : null
            );
}

/// <summary>A reader to save.</summary>
internal sealed class ReaderBody : ValidityBody
{
    private const int MaxReadable = 64;
    private const int MaxLength = 100;

    public string? Name { get; set; }

    [JsonConverter(typeof(NamesConverter)), AlsoNamed("readableMetadata")]
    public ImmutableArray<string> ReadableMetadatas { get; set; } = [];

    [AlsoNamed("enableTallying", "tally")]
    public bool? EnableTallying { get; set; }

    [AlsoNamed("offlineRoster")]
    public bool? OfflineRoster { get; set; }

    public string? Gate { get; set; }

    public string? Direction { get; set; }

    public ReaderInfo ToReader(string campaign, string defaultName) =>
        new(
            campaign,
            Name ?? defaultName,
            ReadableMetadatas,
            EnableTallying is true,
            OfflineRoster is true,
            ValidityStart,
            ValidityEnd,
            Gate is "" ? null : Gate,
            Names.DirectionOf(Direction)!.Value
        );

    protected override IEnumerable<string?> Problems() =>
        [
            Name is null || Texts.IsName(Name)
                ? null
                : $"'name' is no text of 1 to {Texts.MaxNameLength} characters in one line.",
            ReadableMetadatas.Length <= MaxReadable
            && ReadableMetadatas.All(key => key.Length is > 0 and <= MaxLength && Texts.IsLine(key))
                ? null
                : $"'readable_metadatas' has more than {MaxReadable} names, or one that is not 1 to {MaxLength} characters.",
            string.IsNullOrEmpty(Gate) || (Gate.Length <= MaxLength && Texts.IsName(Gate))
                ? null
                : $"'gate' is not 1 to {MaxLength} characters in one line.",
            Names.DirectionOf(Direction) is not null ? null : "'direction' is none of entry, exit and both.",
        ];
}

/// <summary>An object with texts; numbers and booleans are taken as they are written.</summary>
internal sealed class TextPairsConverter : JsonConverter<ImmutableArray<TextPair>>
{
    public override bool HandleNull => true;

    public override ImmutableArray<TextPair> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        var map = JsonElement.ParseValue(ref reader);
        if (map.ValueKind is JsonValueKind.Null)
        {
            return [];
        }

        ImmutableArray<TextPair> texts = map.ValueKind is not JsonValueKind.Object
            ? throw new JsonException()
            :
            [
                .. map.EnumerateObject()
                    .Select(entry => new TextPair(
                        entry.Name,
                        entry.Value.ValueKind switch
                        {
                            JsonValueKind.String => entry.Value.GetString()!,
                            JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False =>
                                entry.Value.GetRawText(),
                            _ => throw new JsonException(),
                        }
                    )),
            ];
        return texts.DistinctBy(text => text.Key, StringComparer.Ordinal).Count() == texts.Length
            ? texts
            : throw new JsonException();
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<TextPair> value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}

/// <summary>Names as an array, or as the seed has them: one text with commas.</summary>
internal sealed class NamesConverter : JsonConverter<ImmutableArray<string>>
{
    public override bool HandleNull => true;

    public override ImmutableArray<string> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        var names = reader.TokenType is JsonTokenType.String or JsonTokenType.Null
            ? (reader.GetString() ?? "").Split(
                ',',
                StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
            )
            : JsonSerializer.Deserialize<string[]>(ref reader);
        return names!.Contains(null) ? throw new JsonException() : [.. names!.Distinct(StringComparer.Ordinal)];
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<string> value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}
