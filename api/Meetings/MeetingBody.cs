using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>A meeting to make, as its caller writes it: nested, or flattened with slashes (<c>"create_parameters/logoutURL"</c>).</summary>
internal sealed record MeetingBody(
    [property: Display(Name = "name"), Required(ErrorMessage = "{0} is missing.")]
    [property: StringLength(MeetingBody.MaxText, MinimumLength = 1, ErrorMessage = MeetingBody.TextWords)]
    [property: RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? Name = null,
    JsonElement IdempotentId = default,
    Dictionary<string, JsonElement>? CreateParameters = null,
    Dictionary<string, JsonElement>? JoinUserParameters = null,
    Dictionary<string, JsonElement>? JoinAgentParameters = null,
    [property:
        Display(Name = "user_full_name"),
        StringLength(MeetingBody.MaxText, ErrorMessage = MeetingBody.TextWords)
    ]
    [property: RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? UserFullName = null,
    [property:
        Display(Name = "agent_full_name"),
        StringLength(MeetingBody.MaxText, ErrorMessage = MeetingBody.TextWords)
    ]
    [property: RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? AgentFullName = null,
    JsonObject? Metadata = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotAfter = null
) : IValidatableObject
{
    public const int MaxBytes = 64 << 10;

    private const int MaxText = 250;
    private const int MaxParameters = 100;
    private const int MaxMetadataBytes = 16 << 10;
    private const string TextWords = "{0} must be a text of {2} to {1} characters.";

    /// <summary>Web servers take addresses of 8 KiB; the rest is for our own parameters.</summary>
    private const int MaxQueryLength = 7_000;

    /// <summary>What only we may say, in a call or in a join.</summary>
    private static readonly ImmutableHashSet<string> s_reserved = ImmutableHashSet.Create(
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

    private static readonly JsonSerializerOptions s_options = new(Bodies.Snake) { MaxDepth = 64 };

    /// <exception cref="ProblemException">It has values that are not allowed.</exception>
    /// <exception cref="JsonException">A member is of another type.</exception>
    public static MeetingContent Read(string slug, JsonObject body, TimeZoneInfo zone)
    {
        var read = Unflatten(body).Deserialize<MeetingBody>(s_options.In(zone))!;
        return Bodies.WrongOf(read) is { } wrong
            ? throw new ProblemException(MeetingProblems.Invalid, wrong)
            : new MeetingContent(
                slug,
                TextOf(read.IdempotentId)!,
                read.Name!,
                Parameters(read.CreateParameters),
                Parameters(read.JoinUserParameters),
                Parameters(read.JoinAgentParameters),
                NullIfBlank(read.UserFullName),
                NullIfBlank(read.AgentFullName),
                TextOf(read.Metadata),
                read.NotBefore,
                read.NotAfter
            );
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (TextOf(IdempotentId) is not { Length: > 0 and <= MaxText } id || id.Any(char.IsControl))
        {
            yield return new($"idempotent_id must be a text of 1 to {MaxText} characters in one line.");
        }

        foreach (
            var (name, parameters) in new[]
            {
                ("create_parameters", CreateParameters),
                ("join_user_parameters", JoinUserParameters),
                ("join_agent_parameters", JoinAgentParameters),
            }
        )
        {
            foreach (var problem in ProblemsOf(name, parameters ?? []))
            {
                yield return new(problem);
            }
        }

        if (Encoding.UTF8.GetByteCount(TextOf(Metadata)) > MaxMetadataBytes)
        {
            yield return new($"metadata must be {MaxMetadataBytes} bytes at most.");
        }

        if (NotBefore > NotAfter)
        {
            yield return new("not_after is before not_before.");
        }
    }

    /// <summary>Members with slashes in their names become nested ones; what is nested already stays.</summary>
    private static JsonObject Unflatten(JsonObject body)
    {
        var whole = new JsonObject();
        foreach (var (name, value) in body)
        {
            Put(whole, name.Split('/'), value);
        }

        return whole;
    }

    private static void Put(JsonObject target, ReadOnlySpan<string> path, JsonNode? value)
    {
        var (name, there) = (path[0], target[path[0]] as JsonObject);
        if (path.Length > 1)
        {
            if (there is null)
            {
                target[name] = there = [];
            }

            Put(there, path[1..], value);
        }
        else if (there is not null && value is JsonObject more)
        {
            foreach (var (inner, item) in more)
            {
                Put(there, [inner], item);
            }
        }
        else
        {
            target[name] = value?.DeepClone();
        }
    }

    private static ImmutableArray<MeetingParameter> Parameters(Dictionary<string, JsonElement>? given) =>
        [
            .. (given ?? [])
                .Where(IsPassedOn)
                .Select(static member => new MeetingParameter(member.Key, TextOf(member.Value) ?? ""))
                .OrderBy(static parameter => parameter.Name, StringComparer.Ordinal),
        ];

    private static bool IsPassedOn(KeyValuePair<string, JsonElement> member) =>
        !s_reserved.Contains(member.Key) && member.Value.ValueKind is not JsonValueKind.Null;

    private static IEnumerable<string> ProblemsOf(string name, Dictionary<string, JsonElement> given)
    {
        if (given.Count > MaxParameters)
        {
            return [$"{name} must have {MaxParameters} members at most."];
        }

        var parameters = Parameters(given);
        if (BbbQuery.Write(parameters).Length is > MaxQueryLength and var length)
        {
            var longest = parameters.MaxBy(static parameter => BbbQuery.Write([parameter]).Length)!.Name;
            return
            [
                $"{name}.{longest} is too long for an address: URL-encoded, {name} has {length} characters of {MaxQueryLength} at most.",
            ];
        }

        return given
            .Where(IsPassedOn)
            .Select(member =>
                TextOf(member.Value) switch
                {
                    _ when member.Key.Length == 0 || member.Key.Any(char.IsControl) =>
                        $"{name} has a name that is empty or has a control character.",
                    null => $"{name}.{member.Key} must be a text, a number or a boolean.",
                    var text
                        when text.Any(static character => char.IsControl(character) && !char.IsWhiteSpace(character)) =>
                        $"{name}.{member.Key} has a control character other than a line break or a tab.",
                    _ => null,
                }
            )
            .OfType<string>();
    }

    /// <summary>A text, a number or a boolean as text; null for anything else.</summary>
    private static string? TextOf(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
            _ => null,
        };

    private static string TextOf(JsonObject? metadata) => Sort(metadata)?.ToJsonString(SnakeJson.Options) ?? "{}";

    /// <summary>An empty field of a form is none.</summary>
    private static string? NullIfBlank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    /// <summary>The same content in another order is the same content.</summary>
    private static JsonNode? Sort(JsonNode? node) =>
        node switch
        {
            JsonObject members => new JsonObject(
                members
                    .OrderBy(member => member.Key, StringComparer.Ordinal)
                    .Select(member => KeyValuePair.Create(member.Key, Sort(member.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(Sort)]),
            _ => node?.DeepClone(),
        };
}
