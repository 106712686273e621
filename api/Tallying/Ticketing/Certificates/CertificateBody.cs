using System.Text.Json.Serialization;
using BarcodeRules = Actors.Tallying.Ticketing.Barcodes;

namespace Actors.Api.Tallying.Ticketing;

/// <summary>The request body that creates or updates a certificate.</summary>
internal sealed class CertificateBody : ValidityBody
{
    private static readonly TicketEdit s_noAdditions = new();

    private static readonly JsonSerializerOptions s_withoutNulls = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Data { get; set; } = [];

    [JsonConverter(typeof(TextPairsConverter))]
    public ImmutableArray<TextPair> Metadata { get; set; } = [];

    /// <summary>The ID of the ticket type. Null keeps the type, and an empty string removes it.</summary>
    [KeepEmptyText]
    public string? Type { get; set; }

    /// <summary>The text that the door must confirm. Null keeps the note, and an empty string removes it.</summary>
    [KeepEmptyText]
    public string? Note { get; set; }

    /// <summary>Whether the certificate is refused at every door, or null to keep that setting.</summary>
    public bool? Blocked { get; set; }

    /// <summary>Other ticket shops' barcodes, in clear. Null keeps them, and an empty array removes them.</summary>
    public string[]? Barcodes { get; set; }

    /// <summary>The values that are not part of Passerelle's protocol, such as the session.</summary>
    internal TicketEdit Additions { get; init; } = s_noAdditions;

    /// <summary>Converts a valid body to an edit, which contains only the hashes of the barcodes.</summary>
    /// <exception cref="ProblemException">The body has barcodes, and the campaign does not exist.</exception>
    public async ValueTask<TicketEdit> ToEditAsync(
        string campaign,
        CertificateSecrets secrets,
        CertificateContent? expected = null
    )
    {
        BarcodeHash[]? hashes = null;
        if (Barcodes is { } barcodes)
        {
            var secret = await secrets.FindAsync(campaign) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
            hashes = [.. barcodes.Select(secret.HashBarcode).Distinct()];
        }

        return Additions with
        {
            Type = Type,
            Blocked = Blocked,
            Note = Note?.Trim(),
            Barcodes = hashes,
            Fields = new(Data, Metadata),
            Validity = new(ValidityStart, ValidityEnd),
            Expected = expected,
        };
    }

    /// <summary>Validates everything but the validity period.</summary>
    /// <exception cref="ProblemException">A property is not valid.</exception>
    public void EnsureFieldsAreValid()
    {
        var (field, error) = GetFieldErrors().FirstOrDefault();
        if (error is not null)
        {
            throw ProblemException.ForField(field, error);
        }
    }

    /// <summary>Identifies a row of a batch. UUIDs are derived from this text, so its format must not change.</summary>
    public string GetFingerprint(string idempotencyKey, int line) =>
        JsonSerializer.Serialize(
            new
            {
                idempotencyKey,
                Line = line,
                Data,
                Metadata,
                Barcodes,
                Type,
                Note,
                Blocked,
                ValidityStart,
                ValidityEnd,
            }
        ) + FormatAdditions();

    protected override IEnumerable<LocalizableText> GetErrors() => GetFieldErrors().Select(found => found.Error);

    /// <summary>Lists only the values that are set, so that a row without a new field keeps its UUID.</summary>
    private string FormatAdditions()
    {
        var others = Additions with { SessionId = null };
        var text = others == s_noAdditions ? "" : JsonSerializer.Serialize(others, s_withoutNulls);
        return Additions.SessionId?.ToString("N") + text;
    }

    private IEnumerable<(string Field, LocalizableText Error)> GetFieldErrors()
    {
        if (!string.IsNullOrEmpty(Type) && !TextRules.IsSlug(Type))
        {
            yield return ("type", Translatable("'type' must be 1 to 64 characters from a-z, 0-9, - and _."));
        }

        if (Note is not null && (Note.Length > TicketEdit.MaxNoteLength || !TextRules.IsSingleLine(Note)))
        {
            yield return (
                "note",
                Translatable(
                    "'{field}' must be a single line of 1 to {max} characters.",
                    "note",
                    TicketEdit.MaxNoteLength
                )
            );
        }

        if (Barcodes is { } barcodes && !AreValid(barcodes))
        {
            yield return (
                "barcodes",
                Translatable(
                    "'barcodes' must be an array of at most {count} strings of {min} to {max} characters.",
                    BarcodeRules.MaxPerCertificate,
                    BarcodeRules.MinLength,
                    BarcodeRules.MaxLength
                )
            );
        }
        else if (Barcodes is not null && Array.Exists(Barcodes, BarcodeRules.HasReservedPrefix))
        {
            yield return (
                "barcodes",
                Translatable("A barcode must not start with AC1: or AL1:, which scanners reserve for their own codes.")
            );
        }

        var pairs = Data.Select(pair => ("data", pair)).Concat(Metadata.Select(pair => ("metadata", pair)));
        foreach (var (field, pair) in pairs)
        {
            if (TextPairRules.FindError(pair) is { } error)
            {
                yield return (field, error);
            }
        }
    }

    /// <remarks>The JSON serializer does not reject null elements.</remarks>
    private static bool AreValid(string?[] barcodes) =>
        barcodes.Length <= BarcodeRules.MaxPerCertificate
        && Array.TrueForAll(barcodes, barcode => barcode is not null && BarcodeRules.IsValid(barcode));
}
