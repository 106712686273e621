using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>
/// The <c>/bbb</c> request body for creating a meeting. Nested properties can also be flattened with slashes, as in
/// <c>"create_parameters/logoutURL"</c>. <see cref="MeetingDefinition"/> describes the values.
/// </summary>
internal sealed record PasserelleMeetingRequest(
    [property: Display(Name = "name"), Required(ErrorMessage = "{0} is missing.")]
    [property: ShortenToFit, StringLength(MeetingValues.MaxTextLength)]
        string? Name = null,
    JsonElement IdempotentId = default,
    Dictionary<string, JsonElement>? CreateParameters = null,
    Dictionary<string, JsonElement>? JoinUserParameters = null,
    Dictionary<string, JsonElement>? JoinAgentParameters = null,
    [property: ShortenToFit, StringLength(MeetingValues.MaxTextLength)] string? UserFullName = null,
    [property: ShortenToFit, StringLength(MeetingValues.MaxTextLength)] string? AgentFullName = null,
    JsonObject? Metadata = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(EndTimeConverter))] DateTimeOffset? NotAfter = null,
    JsonElement WaitForAgent = default
) : IValidatableObject
{
    private static readonly JsonSerializerOptions s_options = new(RequestBodies.SnakeCaseOptions) { MaxDepth = 64 };

    /// <summary>Validates a request body and converts it to the normalized content of a meeting.</summary>
    /// <exception cref="ProblemException">A value is invalid.</exception>
    /// <exception cref="JsonException">A property has the wrong type.</exception>
    public static MeetingDefinition Read(string slug, JsonObject body, TimeZoneInfo zone)
    {
        var json = new TemplateJson(s_options.WithTimeZone(zone), Problem.Invalid);
        var parsed = json.Deserialize<PasserelleMeetingRequest>(body);
        if (RequestBodies.GetValidationError(parsed) is { } error)
        {
            throw new ProblemException(Problem.Invalid, error);
        }

        return new MeetingDefinition(
            slug,
            ToText(parsed.IdempotentId)!,
            parsed.Name!,
            MeetingValues.ToParameters(ToTexts(parsed.CreateParameters)),
            MeetingValues.ToParameters(ToTexts(parsed.JoinUserParameters)),
            MeetingValues.ToParameters(ToTexts(parsed.JoinAgentParameters)),
            MeetingValues.NullIfBlank(parsed.UserFullName),
            MeetingValues.NullIfBlank(parsed.AgentFullName),
            MeetingValues.FormatMetadata(parsed.Metadata),
            parsed.NotBefore,
            parsed.NotAfter,
            ToFlag(parsed.WaitForAgent) is true
        );
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        ValidationResult[] errors =
        [
            .. MeetingValues.ValidateId("idempotent_id", ToText(IdempotentId)),
            .. MeetingValues.ValidateParameters("create_parameters", ToTexts(CreateParameters)),
            .. MeetingValues.ValidateParameters("join_user_parameters", ToTexts(JoinUserParameters)),
            .. MeetingValues.ValidateParameters("join_agent_parameters", ToTexts(JoinAgentParameters)),
            .. MeetingValues.ValidateName(Name),
            .. MeetingValues.ValidateMetadata(Metadata),
        ];
        foreach (var error in errors)
        {
            yield return error;
        }

        if (ToFlag(WaitForAgent) is null)
        {
            yield return new("wait_for_agent must be true or false.");
        }

        if (NotBefore > NotAfter)
        {
            yield return MeetingProblems.PeriodIsReversed.ToValidationResult();
        }
    }

    /// <summary>Converts parameter values to text. A JSON null counts as empty.</summary>
    private static Dictionary<string, string?>? ToTexts(Dictionary<string, JsonElement>? parameters) =>
        parameters?.ToDictionary(
            parameter => parameter.Key,
            parameter => parameter.Value.ValueKind is JsonValueKind.Null ? "" : ToText(parameter.Value),
            StringComparer.Ordinal
        );

    /// <summary>Converts a JSON string, number or Boolean to text. Returns null for any other kind of value.</summary>
    private static string? ToText(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
            _ => null,
        };

    /// <summary>Reads a Boolean that a form may send as text. Returns false if missing, null if invalid.</summary>
    private static bool? ToFlag(JsonElement value)
    {
        if (value.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
        {
            return false;
        }

        return ToText(value)?.ToLowerInvariant() switch
        {
            "true" or "1" => true,
            "false" or "0" or "" => false,
            _ => null,
        };
    }
}
