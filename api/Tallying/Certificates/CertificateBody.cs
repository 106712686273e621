using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>The request body that creates or updates a certificate.</summary>
internal sealed class CertificateBody : ValidityBody
{
    private const int MaxKeyLength = 100;

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Data { get; set; } = [];

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Metadata { get; set; } = [];

    public SaveCertificate ToCommand(string campaign, CertificateContent? expected = null) =>
        new(campaign, Data, Metadata, ValidityStart, ValidityEnd, expected);

    protected override IEnumerable<LocalizableText> GetErrors()
    {
        foreach (var pair in Data.Concat(Metadata))
        {
            if (pair.Key.Length is 0 or > MaxKeyLength || !TextRules.IsSingleLine(pair.Key))
            {
                yield return Translatable(
                    "Keys in 'data' and 'metadata' must be a single line of 1 to {max} characters.",
                    MaxKeyLength
                );
            }
            else if (!TextRules.IsMultilineText(pair.Value))
            {
                yield return Translatable("{field} must not contain control characters.", $"'{pair.Key}'");
            }
        }
    }
}
