using System.Text.RegularExpressions;

namespace Actors.Api.Problems;

/// <summary>Describes JSON deserialization errors without exposing .NET type names.</summary>
public static partial class JsonErrors
{
    private const int MaxPathLength = 199;

    public static LocalizableText TextPairsHint { get; } =
        Translatable("Use an object whose values are texts, not lists or other objects.");

    /// <summary>Returns the missing properties or the location of the error, or null if neither is known.</summary>
    public static LocalizableText? Describe(JsonException? exception)
    {
        if (exception is null)
        {
            return null;
        }

        var missing = MissingPropertiesRegex().Match(exception.Message);
        if (missing.Success)
        {
            return Translatable("The body lacks {names}.", missing.Groups["names"].Value);
        }

        if (exception.Path is not { Length: > 0 and <= MaxPathLength } path)
        {
            return null;
        }

        LocalizableText[] hints = [TimeConverter.FormatHint, TextPairsHint];
        return Array.Find(hints, known => known.English == exception.Message) is { } hint
            ? Translatable("The body is invalid at {path}. {hint}", path, hint)
            : Translatable("The body is invalid at {path}.", path);
    }

    /// <summary>Matches "… was missing required properties including: 'origin', 'summary'."</summary>
    /// <remarks>It has no timeout, which could expire on a busy machine and make the error handler itself fail.</remarks>
    [GeneratedRegex(@"missing required properties including: (?<names>'[^.]+')", RegexOptions.NonBacktracking)]
    private static partial Regex MissingPropertiesRegex();
}
