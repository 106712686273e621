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

    /// <summary>The ID of the ticket type. Null keeps the type, and an empty string removes it.</summary>
    public string? Type { get; set; }

    /// <summary>The text that the door must confirm. Null keeps the note, and an empty string removes it.</summary>
    public string? Note { get; set; }

    /// <summary>Whether the certificate is refused at every door, or null to keep that setting.</summary>
    public bool? Blocked { get; set; }

    public SaveCertificate ToCommand(string campaign, CertificateContent? expected = null)
    {
        var changesTicket = Type is not null || Note is not null || Blocked is not null;
        var ticket = changesTicket ? new TicketChange(Type, Blocked, Note?.Trim()) : null;
        return new(campaign, Data, Metadata, ValidityStart, ValidityEnd, expected, ticket);
    }

    protected override IEnumerable<LocalizableText> GetErrors()
    {
        if (!string.IsNullOrEmpty(Type) && !TextRules.IsSlug(Type))
        {
            yield return Translatable("'type' must be 1 to 64 characters from a-z, 0-9, - and _.");
        }

        if (Note is not null && (Note.Length > TicketChange.MaxNoteLength || !TextRules.IsSingleLine(Note)))
        {
            yield return Translatable(
                "'{field}' must be a single line of 1 to {max} characters.",
                "note",
                TicketChange.MaxNoteLength
            );
        }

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
