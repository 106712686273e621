using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>The result of a public permit validity check, in the format of work-in-france.</summary>
/// <param name="Status"><c>valid</c> or <c>invalid</c>.</param>
/// <param name="Data">The permit if the status is <c>valid</c>, otherwise an empty list.</param>
internal sealed record PermitCheckResponse(
    [property: JsonPropertyName("status")] string Status,
    [property: JsonPropertyName("data")] IReadOnlyList<ValidPermitJson> Data
)
{
    public static readonly PermitCheckResponse Invalid = new("invalid", []);

    /// <summary>An entered or imported permit that is not valid today, but will be. Absent otherwise.</summary>
    [JsonPropertyName("upcoming")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ValidPermitJson? Upcoming { get; init; }

    /// <summary>True if the dossier is overdue for a read, so that a decision may be missing. Absent otherwise.</summary>
    [JsonPropertyName("may_be_outdated")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayBeOutdated { get; init; }

    /// <summary>When the answer was last known to be current. Absent if it depends on no source, or never was.</summary>
    [JsonPropertyName("data_until")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? DataUntil { get; init; }

    /// <summary>Describes a permit that is valid or upcoming.</summary>
    /// <remarks>
    /// work-in-france calls a dossier's permit valid before its first day. Other permits are not, because a gate may
    /// read only the status.
    /// </remarks>
    public static PermitCheckResponse From(Permit permit, DateOnly today)
    {
        var term = permit.ListTerms().FindCurrent(today);
        var renewedUntil = permit.ListTerms().FindRenewedEnd(term?.Ends);
        var hasNoEnd = (renewedUntil ?? term?.Ends) == PermitTerm.NoEnd;
        var json = new ValidPermitJson(
            permit.IsIntroduction ? "introduction" : "autorisation",
            permit.Number,
            permit.Siret ?? "",
            permit.FirstName,
            permit.LastName,
            $"{permit.BirthDate:yyyy-MM-dd}",
            HasExpired: false,
            $"{term?.Starts:yyyy-MM-dd}",
            hasNoEnd ? "" : $"{term?.Ends:yyyy-MM-dd}",
            [.. permit.Fields.Select(field => new FormFieldJson(field.Value, new FormFieldLabelJson(field.Label)))]
        )
        {
            RenewedUntil = hasNoEnd ? null : renewedUntil,
            HasNotBegun = permit.IsUpcomingOn(today),
        };
        return json.HasNotBegun && ManualPermits.IsKey(permit.Key)
            ? Invalid with
            {
                Upcoming = json,
            }
            : new("valid", [json]);
    }
}

/// <summary>A valid or upcoming permit, in the format of work-in-france.</summary>
/// <param name="Type"><c>autorisation</c>, or <c>introduction</c> for a permit without validity dates.</param>
/// <param name="Siret">The employer's SIRET (French establishment number), or an empty string.</param>
/// <param name="FirstName">The holder's first name, masked if the permit has a birth date.</param>
/// <param name="LastName">The holder's last name, masked if the permit has a birth date.</param>
/// <param name="BirthDate">Empty if the permit was checked with its check code.</param>
/// <param name="HasExpired">Always false, because expired permits are reported as invalid.</param>
/// <param name="Starts">The term's first day as <c>yyyy-MM-dd</c>. Empty for an introduction permit.</param>
/// <param name="Ends">The term's last day as <c>yyyy-MM-dd</c>. Empty if the permit is valid until withdrawn.</param>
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

    /// <summary>True if the term starts after today, so that the permit cannot be used yet. Absent otherwise.</summary>
    [JsonPropertyName("has_not_begun")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNotBegun { get; init; }
}

/// <summary>A field of the application form.</summary>
internal sealed record FormFieldJson(
    [property: JsonPropertyName("value")] string Value,
    [property: JsonPropertyName("type_de_champ")] FormFieldLabelJson Type
);

/// <summary>The label of a form field.</summary>
internal sealed record FormFieldLabelJson([property: JsonPropertyName("libelle")] string Label);
