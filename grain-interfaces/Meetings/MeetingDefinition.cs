namespace Actors.Meetings;

/// <summary>The definition of a meeting. <see cref="RescheduleMeeting"/> lists what can change.</summary>
/// <param name="Slug">The name of the BigBlueButton server or pool, as it appears in the URL.</param>
/// <param name="IdempotentId">
/// The idempotency key that the API client chose. Together with the slug, it identifies the meeting.
/// </param>
/// <param name="CreateParameters">
/// The caller's parameters for BigBlueButton's <c>create</c> call, sorted by name. Parameters that Actors sets itself,
/// such as <c>meetingID</c>, are excluded.
/// </param>
/// <param name="UserParameters">Parameters for BigBlueButton's <c>join</c> when a user joins.</param>
/// <param name="AgentParameters">Parameters for BigBlueButton's <c>join</c> when an agent joins.</param>
/// <param name="UserFullName">
/// The display name for anyone who joins through the shared user link, or null to let each person choose.
/// </param>
/// <param name="AgentFullName">
/// The display name for anyone who joins through the shared agent link, or null to let each person choose.
/// </param>
/// <param name="Metadata">
/// Free-form data from the API client, as the text of a JSON object. Its properties are sorted by name.
/// </param>
/// <param name="NotBefore">
/// When the meeting opens to users, or null for no limit. Users can join earlier if the conference is already running.
/// </param>
/// <param name="NotAfter">After this time, all joins are rejected. Null for no limit.</param>
/// <param name="WaitsForAgent">Whether users can join only while an agent is in the conference.</param>
/// <param name="EmailsReminder">Whether users who were invited by email get a reminder the day before.</param>
/// <param name="AllowsDeclining">Whether users with a personal link can say that they cannot come.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.content")]
public sealed record MeetingDefinition(
    string Slug,
    string IdempotentId,
    string Name,
    ImmutableArray<MeetingParameter> CreateParameters,
    ImmutableArray<MeetingParameter> UserParameters,
    ImmutableArray<MeetingParameter> AgentParameters,
    string? UserFullName,
    string? AgentFullName,
    string Metadata,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    bool WaitsForAgent = false,
    bool EmailsReminder = false,
    bool AllowsDeclining = false
)
{
    /// <summary>Returns the meeting's URL under a base URL, with a trailing slash.</summary>
    public string GetUrl(string baseUrl, Guid meeting) => $"{baseUrl}/bbb/{Slug}/meeting/{meeting:D}/";

    public bool AllowsRecording() =>
        CreateParameters.Any(parameter =>
            parameter.Name is "record" && parameter.Value.Equals("true", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// Returns whether two definitions are equal. Record equality cannot be used, because it compares arrays by
    /// reference.
    /// </summary>
    public bool ContentEquals(MeetingDefinition other)
    {
        var left = this with { CreateParameters = [], UserParameters = [], AgentParameters = [] };
        var right = other with { CreateParameters = [], UserParameters = [], AgentParameters = [] };
        return left == right
            && CreateParameters.SequenceEqual(other.CreateParameters)
            && UserParameters.SequenceEqual(other.UserParameters)
            && AgentParameters.SequenceEqual(other.AgentParameters);
    }
}
