using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Ticketing;

/// <summary>
/// The base class of request bodies that have a validity period. Property names can be in snake case or camel case.
/// </summary>
internal abstract class ValidityBody : IValidatableObject
{
    [JsonConverter(typeof(TimeConverter)), AlternativeNames("validityStart")]
    public DateTimeOffset? ValidityStart { get; set; }

    [JsonConverter(typeof(EndTimeConverter)), AlternativeNames("validityEnd")]
    public DateTimeOffset? ValidityEnd { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        ListErrors().Select(error => error.ToValidationResult());

    /// <summary>Validates without reflection, and therefore without attributes.</summary>
    public IEnumerable<LocalizableText> ListErrors()
    {
        foreach (var error in GetErrors())
        {
            yield return error;
        }

        if (ValidityStart >= ValidityEnd)
        {
            yield return Translatable("'validity_end' must be after 'validity_start'.");
        }
    }

    /// <summary>Returns the validation errors of the derived type's properties.</summary>
    protected abstract IEnumerable<LocalizableText> GetErrors();
}
