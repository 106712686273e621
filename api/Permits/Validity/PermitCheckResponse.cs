using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>The result of a public permit validity check, in the format of work-in-france.</summary>
/// <param name="Status"><c>valid</c> or <c>invalid</c>.</param>
/// <param name="Data">The permit if it is valid, otherwise an empty list.</param>
internal sealed record PermitCheckResponse(
    [property: JsonPropertyName("status")] string Status,
    [property: JsonPropertyName("data")] IReadOnlyList<ValidPermitJson> Data
)
{
    public static readonly PermitCheckResponse Invalid = new("invalid", []);

    public static PermitCheckResponse From(Permit permit, PermitTerm? term) =>
        new(
            "valid",
            [
                new ValidPermitJson(
                    permit.IsIntroduction ? "introduction" : "autorisation",
                    permit.Number,
                    permit.Siret ?? "",
                    permit.FirstName,
                    permit.LastName,
                    $"{permit.BirthDate:yyyy-MM-dd}",
                    HasExpired: false,
                    $"{term?.Starts:yyyy-MM-dd}",
                    $"{term?.Ends:yyyy-MM-dd}",
                    [
                        .. permit.Fields.Select(field => new FormFieldJson(
                            field.Value,
                            new FormFieldLabelJson(field.Label)
                        )),
                    ]
                )
                {
                    RenewedUntil = permit.ListTerms().FindRenewedEnd(term?.Ends),
                },
            ]
        );
}

/// <summary>A valid permit, in the format of work-in-france.</summary>
/// <param name="Type"><c>autorisation</c>, or <c>introduction</c> for a permit without validity dates.</param>
/// <param name="Siret">The employer's SIRET (French establishment number), or an empty string.</param>
/// <param name="FirstName">The holder's first name, masked if the permit has a birth date.</param>
/// <param name="LastName">The holder's last name, masked if the permit has a birth date.</param>
/// <param name="BirthDate">Empty if the permit was checked with its check code.</param>
/// <param name="HasExpired">Always false, because expired permits are reported as invalid.</param>
/// <param name="Starts">The term's first day as <c>yyyy-MM-dd</c>. Empty for an introduction permit.</param>
/// <param name="Ends">The term's last day as <c>yyyy-MM-dd</c>. Empty for an introduction permit.</param>
internal sealed record ValidPermitJson(
    [property: JsonPropertyName("type")] string Type,
    [property: JsonPropertyName("ds_id")] long Number,
    [property: JsonPropertyName("siret")] string Siret,
    [property: JsonPropertyName("prenom")] string FirstName,
    [property: JsonPropertyName("nom")] string LastName,
    [property: JsonPropertyName("date_de_naissance")] string BirthDate,
    [property: JsonPropertyName("has_expired")] bool HasExpired,
    [property: JsonPropertyName("date_de_debut_apt")] string Starts,
    [property: JsonPropertyName("date_de_fin_apt")] string Ends,
    [property: JsonPropertyName("champs")] IReadOnlyList<FormFieldJson> Fields
)
{
    /// <summary>The last day of the renewals that follow this term without a gap. Absent if there are none.</summary>
    [JsonPropertyName("renewed_until")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? RenewedUntil { get; init; }
}

/// <summary>A field of the application form.</summary>
internal sealed record FormFieldJson(
    [property: JsonPropertyName("value")] string Value,
    [property: JsonPropertyName("type_de_champ")] FormFieldLabelJson Type
);

/// <summary>The label of a form field.</summary>
internal sealed record FormFieldLabelJson([property: JsonPropertyName("libelle")] string Label);
