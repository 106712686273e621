namespace Actors.Api.Pages;

/// <summary>Finds the errors of a public form's fields.</summary>
public static class PublicFormErrors
{
    public static string? FindText(this IReadOnlyList<PublicFormError> errors, string? field) =>
        errors.FirstOrDefault(error => error.Field == field)?.Text;

    /// <summary>Returns the attributes that tie a field to its error. The first wrong field gets the focus.</summary>
    public static Dictionary<string, object> GetAttributes(this IReadOnlyList<PublicFormError> errors, string field)
    {
        if (errors.FindText(field) is null)
        {
            return [];
        }

        return new()
        {
            ["aria-invalid"] = "true",
            ["aria-describedby"] = $"{field}-error",
            ["autofocus"] = errors[0].Field == field,
        };
    }
}

/// <summary>What is wrong with a field or, if the field is null, why the whole form was refused.</summary>
public sealed record PublicFormError(string? Field, string Text);
