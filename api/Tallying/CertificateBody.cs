using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>The base of request bodies that have a validity period. It accepts snake case and camel case.</summary>
internal abstract class ValidityBody : IValidatableObject
{
    [JsonConverter(typeof(TimeConverter)), AlternativeNames("validityStart")]
    public DateTimeOffset? ValidityStart { get; set; }

    [JsonConverter(typeof(TimeConverter)), AlternativeNames("validityEnd")]
    public DateTimeOffset? ValidityEnd { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var error in GetErrors())
        {
            yield return new ValidationResult(error);
        }

        if (ValidityStart >= ValidityEnd)
        {
            yield return new ValidationResult("'validity_end' must be after 'validity_start'.");
        }
    }

    /// <summary>Returns the validation errors of the derived type's properties.</summary>
    protected abstract IEnumerable<string> GetErrors();
}

/// <summary>The request body that creates or updates a certificate.</summary>
internal sealed class CertificateBody : ValidityBody
{
    private const int MaxKeyLength = 100;

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Data { get; set; } = [];

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Metadata { get; set; } = [];

    public SaveCertificate ToCommand(string campaign) => new(campaign, Data, Metadata, ValidityStart, ValidityEnd);

    protected override IEnumerable<string> GetErrors()
    {
        foreach (var pair in Data.Concat(Metadata))
        {
            if (pair.Key.Length is 0 or > MaxKeyLength || !Texts.IsSingleLine(pair.Key))
            {
                yield return $"Keys in 'data' and 'metadata' must be a single line of 1 to {MaxKeyLength} characters.";
            }
            else if (!Texts.IsMultilineText(pair.Value))
            {
                yield return $"'{pair.Key}' must not contain control characters.";
            }
        }
    }
}

/// <summary>The request body that creates or updates a reader.</summary>
internal sealed class ReaderBody : ValidityBody
{
    private const int MaxReadable = 64;
    private const int MaxLength = 100;

    public string? Name { get; set; }

    [JsonConverter(typeof(NamesConverter)), AlternativeNames("readableMetadata")]
    public ImmutableArray<string> ReadableMetadatas { get; set; } = [];

    [AlternativeNames("enableTallying", "tally")]
    public bool? EnableTallying { get; set; }

    [AlternativeNames("offlineRoster")]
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
            WireNames.ParseDirection(Direction)!.Value
        );

    protected override IEnumerable<string> GetErrors()
    {
        if (Name is not null && !Texts.IsName(Name))
        {
            yield return $"'name' must be a single line of 1 to {Texts.MaxNameLength} characters.";
        }

        if (
            ReadableMetadatas.Length > MaxReadable
            || !ReadableMetadatas.All(key => key.Length is > 0 and <= MaxLength && Texts.IsSingleLine(key))
        )
        {
            yield return $"'readable_metadatas' must have at most {MaxReadable} keys of 1 to {MaxLength} characters.";
        }

        if (!string.IsNullOrEmpty(Gate) && (Gate.Length > MaxLength || !Texts.IsName(Gate)))
        {
            yield return $"'gate' must be a single line of 1 to {MaxLength} characters.";
        }

        if (WireNames.ParseDirection(Direction) is null)
        {
            yield return "'direction' must be entry, exit or both.";
        }
    }
}

/// <summary>Reads a JSON object as key-value pairs. Numbers and booleans are kept as their JSON text.</summary>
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

        if (map.ValueKind is not JsonValueKind.Object)
        {
            throw new JsonException();
        }

        ImmutableArray<TextPair> pairs =
        [
            .. map.EnumerateObject().Select(property => new TextPair(property.Name, ReadValue(property.Value))),
        ];
        var hasDuplicateKeys = pairs.DistinctBy(pair => pair.Key, StringComparer.Ordinal).Count() != pairs.Length;
        if (hasDuplicateKeys)
        {
            throw new JsonException();
        }

        return pairs;

        static string ReadValue(JsonElement value) =>
            value.ValueKind switch
            {
                JsonValueKind.String => value.GetString()!,
                JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
                _ => throw new JsonException(),
            };
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<TextPair> value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}

/// <summary>Reads a list of names from a JSON array or from a comma-separated string (the legacy format).</summary>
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
