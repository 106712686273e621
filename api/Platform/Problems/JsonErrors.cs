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

        return FindHint(exception) is { } hint
            ? Translatable("The body is invalid at {path}. {hint}", path, hint)
            : Translatable("The body is invalid at {path}.", path);
    }

    /// <summary>
    /// Returns a message for each member that is missing, unknown or wrong, by its path. The result is empty if the
    /// body as a whole is unusable, for example because it is not JSON.
    /// </summary>
    public static Dictionary<string, LocalizableText[]> DescribeMembers(JsonException exception)
    {
        var isSyntaxError = exception.InnerException is JsonException;
        if (isSyntaxError || exception.Path is not { Length: <= MaxPathLength })
        {
            return [];
        }

        var path = exception.Path.TrimStart('$').TrimStart('.');
        if (NullItems.FindList(exception) is { } list)
        {
            var field = $"{path}.{list}".TrimStart('.');
            return new() { [field] = [Translatable("Remove null from the list {field}.", field)] };
        }

        if (MissingPropertiesRegex().Match(exception.Message) is { Success: true } missing)
        {
            return missing
                .Groups["names"]
                .Value.Split(',', StringSplitOptions.TrimEntries)
                .Select(name => $"{path}.{name.Trim('\'')}".TrimStart('.'))
                .Distinct(StringComparer.Ordinal)
                .ToDictionary(name => name, LocalizableText[] (name) => [Translatable("{field} is missing.", name)]);
        }

        return path.Length == 0 ? [] : new() { [path] = [DescribeMember(path, exception)] };
    }

    internal static LocalizableText DescribeUnknown(string field) =>
        Translatable("{field} is unknown. Check its spelling, or remove it.", field);

    internal static LocalizableText DescribeWrongValue(string field) =>
        Translatable("{field} has the wrong type or format. The API reference at /docs lists what is allowed.", field);

    /// <remarks>The serializer tells these errors apart only by their messages.</remarks>
    private static LocalizableText DescribeMember(string path, JsonException exception)
    {
        if (exception.Message.Contains("could not be mapped", StringComparison.Ordinal))
        {
            return DescribeUnknown(path);
        }

        if (exception.Message.StartsWith("Duplicate propert", StringComparison.Ordinal))
        {
            return Translatable("{field} appears twice.", path);
        }

        return FindHint(exception) is { } hint
            ? Translatable("The body is invalid at {path}. {hint}", path, hint)
            : DescribeWrongValue(path);
    }

    private static LocalizableText? FindHint(JsonException exception) =>
        Array.Find([TimeConverter.FormatHint, TextPairsHint], known => known.English == exception.Message);

    /// <summary>Matches "… was missing required properties including: 'origin', 'summary'."</summary>
    /// <remarks>It has no timeout, which could expire on a busy machine and make the error handler itself fail.</remarks>
    [GeneratedRegex(@"missing required properties including: (?<names>'[^.]+')", RegexOptions.NonBacktracking)]
    private static partial Regex MissingPropertiesRegex();
}
