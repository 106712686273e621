namespace Actors.Api.Tallying.Sources;

/// <summary>Renders the fields of a public form with their errors. The first wrong field gets the focus.</summary>
internal sealed class PublicFormFields(IReadOnlyList<PublicFormError> errors, Language language)
{
    public SafeHtml RenderFormError() =>
        SafeHtml.When(
            FindError(field: null) is not null,
            $"""<p class="notice problem" role="alert" tabindex="-1" autofocus>{FindError(field: null)}</p>"""
        );

    public SafeHtml RenderEmail(string value) =>
        RenderInput(
            "email",
            language.L("Email address"),
            value,
            $"""type="email" autocomplete="email" maxlength="{SignUpLimits.MaxEmailLength}" required"""
        );

    public SafeHtml RenderInput(string field, string label, string value, SafeHtml attributes)
    {
        var printable = string.Concat(value.Where(character => !char.IsControl(character)));
        return $"""
            <div class="entry"><label for="{field}">{label}</label>{RenderError(field)}
            <input class="field" id="{field}" name="{field}" value="{printable}" {attributes}{RenderState(field)}></div>
            """;
    }

    public SafeHtml RenderError(string field) =>
        SafeHtml.When(
            FindError(field) is not null,
            $"""<p class="problem" id="{field}-error">{FindError(field)}</p>"""
        );

    /// <summary>Renders the attributes that tie a field to its error.</summary>
    public SafeHtml RenderState(string field)
    {
        if (FindError(field) is null)
        {
            return SafeHtml.Empty;
        }

        var focus = errors[0].Field == field ? " autofocus" : "";
        return $""" aria-invalid="true" aria-describedby="{field}-error"{focus}""";
    }

    public string? FindError(string? field) => errors.FirstOrDefault(error => error.Field == field)?.Text;
}

/// <summary>What is wrong with a field or, if the field is null, why the whole form was refused.</summary>
internal sealed record PublicFormError(string? Field, string Text);
