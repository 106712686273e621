using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The request body for creating a meeting.</summary>
/// <param name="Slug">The BigBlueButton server or pool that hosts the meeting.</param>
/// <param name="IdempotentId">Your own identifier for the meeting, 1 to 250 characters, unique for the slug.</param>
/// <param name="Name">The subject that participants see.</param>
/// <param name="Start">The planned start. Without it, invitations have no calendar appointment.</param>
/// <param name="Duration">The planned duration in minutes.</param>
/// <param name="Prepare">What participants should have ready, such as documents.</param>
/// <param name="NotBefore">When the links start to work. An agent can join earlier.</param>
/// <param name="NotAfter">When the links expire.</param>
/// <param name="WaitForAgent">Whether users can join only while an agent is in the conference.</param>
/// <param name="UserFullName">The name under which people join through the shared user link.</param>
/// <param name="AgentFullName">The name under which people join through the shared agent link.</param>
/// <param name="CreateParameters">Parameters of BigBlueButton's <c>create</c> call, such as <c>record</c>.</param>
/// <param name="JoinUserParameters">Parameters of BigBlueButton's <c>join</c> call for users.</param>
/// <param name="JoinAgentParameters">Parameters of BigBlueButton's <c>join</c> call for agents.</param>
/// <param name="Metadata">
/// Your own data, up to 16 KiB. <c>start</c>, <c>duration</c>, <c>place</c> and <c>prepare</c> are stored in it too.
/// </param>
/// <param name="EmailReminder">Whether users who are invited by email get a reminder the day before the start.</param>
/// <param name="AllowDecline">Whether users with a personal link are offered "I cannot come" until the start.</param>
public sealed record CreateMeetingRequest(
    string Slug,
    string IdempotentId,
    [property:
        Required,
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property: JsonConverter(typeof(AppointmentTimeConverter))] DateTimeOffset? Start = null,
    [property: Range(1, 99_999)] int? Duration = null,
    [property:
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Place = null,
    IReadOnlyList<string>? Prepare = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(EndTimeConverter))] DateTimeOffset? NotAfter = null,
    bool? WaitForAgent = null,
    [property:
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? UserFullName = null,
    [property:
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? AgentFullName = null,
    Dictionary<string, string?>? CreateParameters = null,
    Dictionary<string, string?>? JoinUserParameters = null,
    Dictionary<string, string?>? JoinAgentParameters = null,
    Dictionary<string, JsonElement>? Metadata = null,
    bool? EmailReminder = null,
    bool? AllowDecline = null
) : IValidatableObject
{
    public const int MaxBytes = 64 << 10;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        List<ValidationResult> errors =
        [
            .. MeetingValues.ValidateId("idempotentId", IdempotentId),
            .. MeetingValues.ValidateParameters("createParameters", CreateParameters),
            .. MeetingValues.ValidateParameters("joinUserParameters", JoinUserParameters),
            .. MeetingValues.ValidateParameters("joinAgentParameters", JoinAgentParameters),
            .. MeetingValues.ValidateName(Name),
            .. MeetingValues.ValidateItemsToPrepare(Prepare),
            .. MeetingValues.ValidateMetadata(BuildMetadata()),
        ];
        if (Start is { Year: > MeetingPlan.MaxYear })
        {
            errors.Add(Translatable("The start is too far in the future.").ToValidationResult(nameof(Start)));
        }

        if (NotBefore > NotAfter)
        {
            errors.Add(MeetingProblems.PeriodIsReversed.ToValidationResult(nameof(NotAfter)));
        }

        return errors;
    }

    /// <summary>Validates the request and converts it to the normalized content of a meeting.</summary>
    /// <exception cref="ProblemException">A value is invalid.</exception>
    public MeetingDefinition ToDefinition()
    {
        ProblemException.ThrowIfInvalid(this);
        return new(
            Slug,
            IdempotentId,
            Name,
            MeetingValues.ToParameters(CreateParameters),
            MeetingValues.ToParameters(JoinUserParameters),
            MeetingValues.ToParameters(JoinAgentParameters),
            MeetingValues.NullIfBlank(UserFullName),
            MeetingValues.NullIfBlank(AgentFullName),
            MeetingValues.FormatMetadata(BuildMetadata()),
            NotBefore,
            NotAfter,
            WaitForAgent is true,
            EmailReminder is true,
            AllowDecline is true
        );
    }

    /// <summary>Returns the caller's metadata with the properties that <see cref="MeetingPlan"/> reads.</summary>
    private JsonObject BuildMetadata()
    {
        var metadata = CopyMetadata();
        Set("start", Times.Format(Start));
        Set("duration", Duration);
        Set("place", MeetingValues.NullIfBlank(Place));
        Set("prepare", JsonSerializer.SerializeToNode(Prepare));
        return metadata;

        void Set(string name, JsonNode? value)
        {
            if (value is not null)
            {
                metadata[name] = value;
            }
        }
    }

    private JsonObject CopyMetadata()
    {
        try
        {
            return JsonSerializer.SerializeToNode(Metadata)?.AsObject() ?? [];
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // Binding does not decode free-form strings, so it accepts unpaired surrogates.
            throw ProblemException.ForField("metadata", Translatable("The body is not valid JSON."));
        }
    }
}
