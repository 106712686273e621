using System.Text.RegularExpressions;

namespace Actors.Api.Problems;

/// <summary>
/// Makes the messages of data annotations translatable. ASP.NET Core's validation returns only formatted English
/// strings. This class matches each string against known templates to recover the template and its values.
/// </summary>
public static partial class ValidationMessages
{
    private const int MaxPlaceholders = 3;

    /// <summary>
    /// Longer messages are not translated. A message can quote user input, and matching a huge one would be slow.
    /// </summary>
    private const int MaxMessageLength = 1000;

    /// <summary>The templates of the shared validation messages that contain a value, such as the field's name.</summary>
    private static readonly Func<string[], LocalizableText>[] s_templates =
    [
        values => Translatable("The {field} field is required.", values[0]),
        values =>
            Translatable("The field {field} must be a string with a maximum length of {max}.", values[0], values[1]),
        values =>
            Translatable(
                "The field {field} must be a string with a minimum length of {min} and a maximum length of {max}.",
                values[0],
                values[1],
                values[2]
            ),
        values =>
            Translatable(
                "The field {field} must be a string or array type with a maximum length of '{max}'.",
                values[0],
                values[1]
            ),
        values =>
            Translatable(
                "The field {field} must be a string or array type with a minimum length of '{min}'.",
                values[0],
                values[1]
            ),
        values =>
            Translatable(
                "The field {field} must be a string or collection type with "
                    + "a minimum length of '{min}' and maximum length of '{max}'.",
                values[0],
                values[1],
                values[2]
            ),
        values =>
            Translatable("The field {field} must match the regular expression '{pattern}'.", values[0], values[1]),
        values => Translatable("The field {field} must be between {min} and {max}.", values[0], values[1], values[2]),
        values =>
            Translatable(
                "The {field} field does not equal any of the values specified in AllowedValuesAttribute.",
                values[0]
            ),
        values => Translatable("{field} is missing.", values[0]),
        values =>
            Translatable("{field} must be a string of {min} to {max} characters.", values[0], values[1], values[2]),
        values =>
            Translatable(
                "{field} must be a string of {min} to {max} characters on a single line.",
                values[0],
                values[1],
                values[2]
            ),
        values => Translatable("{field} must not exceed {max} bytes.", values[0], values[1]),
        values => Translatable("{field} must not contain control characters.", values[0]),
        values => Translatable("{field} may contain only A-Z, a-z, 0-9, - and _.", values[0]),
        values =>
            Translatable("{field} must be an http or https address, or a path that begins with one slash.", values[0]),
        values => Translatable("{field} must be a time of day, such as 22:00.", values[0]),
        values => Translatable("'{field}' must be a single line of 1 to {max} characters.", values[0], values[1]),
    ];

    private static readonly Regex[] s_patterns = Array.ConvertAll(s_templates, CreatePattern);

    /// <summary>Creates the result of a failed <see cref="IValidatableObject"/> check.</summary>
    /// <param name="text">
    /// The message. If the object is an endpoint parameter, ASP.NET Core keeps only the English string, so the text
    /// must have no placeholders or be one of this class's templates.
    /// </param>
    public static ValidationResult ToValidationResult(this LocalizableText text, params string[] memberNames) =>
        new TranslatableResult(text, memberNames);

    public static LocalizableText GetText(ValidationResult result) =>
        result is TranslatableResult known ? known.Text : ToLocalizableText(result.ErrorMessage ?? "");

    /// <summary>Returns the translatable form of an English message. An unknown message stays in English.</summary>
    public static LocalizableText ToLocalizableText(string message)
    {
        if (message.Length > MaxMessageLength)
        {
            return Verbatim(message);
        }

        foreach (var (pattern, template) in s_patterns.Zip(s_templates))
        {
            if (pattern.Match(message) is { Success: true } match)
            {
                return template([.. match.Groups.Values.Skip(1).Select(group => group.Value)]);
            }
        }

        // No template matches, so assume that the message has no placeholders. It is then translated as a whole.
        return Translatable(message);
    }

    private static Regex CreatePattern(Func<string[], LocalizableText> template)
    {
        var literals = PlaceholderRegex().Split(template(new string[MaxPlaceholders]).English);
        var pattern = string.Join("(.+?)", literals.Select(Regex.Escape));
        // The messages are short and our own. A timeout could only expire because the machine is busy.
        return new Regex($"^{pattern}$", RegexOptions.None, Regex.InfiniteMatchTimeout);
    }

    [GeneratedRegex(@"\{[a-z]+\}", RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();

    private sealed class TranslatableResult(LocalizableText text, string[] memberNames)
        : ValidationResult(text.ToString(), memberNames)
    {
        public LocalizableText Text { get; } = text;
    }
}
