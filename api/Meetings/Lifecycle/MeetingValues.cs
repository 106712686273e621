using System.Text.Json.Nodes;

namespace Actors.Api.Meetings;

/// <summary>Validates and normalizes the values of a new meeting, for both our API and <c>/bbb</c>.</summary>
internal static class MeetingValues
{
    public const int MaxTextLength = 250;

    private const int MaxParameters = 100;
    private const int MaxMetadataBytes = 16 << 10;

    /// <summary>
    /// The maximum URL-encoded length of the BigBlueButton parameters that an API client supplies. Web servers limit a
    /// URL to 8 KiB, and Actors adds parameters of its own.
    /// </summary>
    private const int MaxQueryLength = 7_000;

    /// <summary>The BigBlueButton parameters that Actors sets itself. A caller's values are ignored.</summary>
    private static readonly ImmutableHashSet<string> s_reservedParameters = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "meetingID",
        "name",
        "checksum",
        "checksumHash",
        "attendeePW",
        "moderatorPW",
        "password",
        "role",
        "createTime",
        "redirect",
        "meetingEndedURL"
    );

    /// <param name="name">The name of the property in the request.</param>
    public static IEnumerable<ValidationResult> ValidateId(string name, string? id)
    {
        if (id is not { Length: > 0 and <= MaxTextLength } || id.Any(char.IsControl))
        {
            yield return new($"{name} must be a string of 1 to {MaxTextLength} characters on a single line.", [name]);
        }
    }

    /// <param name="name">The name of the property in the request.</param>
    /// <param name="members">The parameters. Null stands for a value that cannot be converted to text.</param>
    public static IEnumerable<ValidationResult> ValidateParameters(string name, Dictionary<string, string?>? members) =>
        FindParameterErrors(name, members ?? []).Select(error => new ValidationResult(error, [name]));

    public static IEnumerable<ValidationResult> ValidateName(string? name)
    {
        if (name is not null && !BbbRules.IsMeetingName(name))
        {
            yield return Translatable("Enter a subject of at least 2 characters. BigBlueButton refuses a shorter name.")
                .ToValidationResult(nameof(name));
        }
    }

    public static IEnumerable<ValidationResult> ValidateItemsToPrepare(IReadOnlyList<string>? prepare)
    {
        if (prepare is { Count: > MeetingPlan.MaxItemsToPrepare })
        {
            yield return Translatable(
                    "Shorten the list of what to bring. Its maximum length is {max}.",
                    MeetingPlan.MaxItemsToPrepare
                )
                .ToValidationResult(nameof(prepare));
        }
    }

    public static string[] SplitLines(string text) =>
        text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    public static IEnumerable<ValidationResult> ValidateMetadata(JsonObject? metadata)
    {
        if (Encoding.UTF8.GetByteCount(FormatMetadata(metadata)) > MaxMetadataBytes)
        {
            yield return new($"metadata must not exceed {MaxMetadataBytes} bytes.", [nameof(metadata)]);
        }
    }

    public static string FormatMetadata(JsonObject? metadata) =>
        SortProperties(metadata)?.ToJsonString(SnakeJson.Options) ?? "{}";

    /// <summary>Treats a blank form field as missing.</summary>
    public static string? NullIfBlank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    public static ImmutableArray<MeetingParameter> ToParameters(Dictionary<string, string?>? members) =>
        [
            .. (members ?? [])
                .Where(ShouldSendToBbb)
                .Select(static member => new MeetingParameter(member.Key, ToParameterValue(member.Value)))
                .OrderBy(static parameter => parameter.Name, StringComparer.Ordinal),
        ];

    private static bool ShouldSendToBbb(KeyValuePair<string, string?> member) =>
        !s_reservedParameters.Contains(member.Key) && member.Value is not "";

    /// <summary>BigBlueButton expects booleans in lower case, unlike Publik's.</summary>
    private static string ToParameterValue(string? value) =>
        value switch
        {
            "True" => "true",
            "False" => "false",
            _ => value ?? "",
        };

    private static IEnumerable<string> FindParameterErrors(string name, Dictionary<string, string?> members)
    {
        if (members.Count > MaxParameters)
        {
            return [$"{name} must not have more than {MaxParameters} properties."];
        }

        var parameters = ToParameters(members);
        var length = BbbQuery.Encode(parameters).Length;
        if (length > MaxQueryLength)
        {
            var longest = parameters.MaxBy(static parameter => BbbQuery.Encode([parameter]).Length)!.Name;
            return
            [
                $"{name}.{longest} is too long. When URL-encoded, {name} has {length} characters, "
                    + $"but the limit is {MaxQueryLength}.",
            ];
        }

        return members.Where(ShouldSendToBbb).Select(member => ValidateParameter(name, member)).OfType<string>();
    }

    private static string? ValidateParameter(string name, KeyValuePair<string, string?> member)
    {
        var text = member.Value;
        if (member.Key.Length == 0 || member.Key.Any(char.IsControl))
        {
            return $"{name} has a name that is empty or has a control character.";
        }

        if (text is null)
        {
            return $"{name}.{member.Key} must be a string, a number or a boolean.";
        }

        if (text.Any(static character => char.IsControl(character) && !char.IsWhiteSpace(character)))
        {
            return $"{name}.{member.Key} has a control character other than a line break or a tab.";
        }

        // BigBlueButton would reject a join parameter only in the participant's browser, on the day of the meeting.
        return BbbRules.FindUnmetRequirement(member.Key, text) is { } requirement
            ? $"{name}.{member.Key} must be {requirement}. BigBlueButton refuses other values."
            : null;
    }

    /// <summary>
    /// Sorts JSON properties recursively, so that a repeated request matches the original even if its properties are in
    /// a different order.
    /// </summary>
    private static JsonNode? SortProperties(JsonNode? node) =>
        node switch
        {
            JsonObject members => new JsonObject(
                members
                    .OrderBy(member => member.Key, StringComparer.Ordinal)
                    .Select(member => KeyValuePair.Create(member.Key, SortProperties(member.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(SortProperties)]),
            _ => node?.DeepClone(),
        };
}
