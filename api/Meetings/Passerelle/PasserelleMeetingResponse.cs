using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The <c>/bbb</c> response body that describes a meeting.</summary>
/// <param name="JoinUserUrl">
/// The join URL that all users share. Once the meeting has had a personal link, anonymous callers do not get it.
/// </param>
/// <param name="JoinAgentUrl">
/// The join URL that all agents share. It changes when a host is replaced or removed. A GET request returns it only
/// if the caller has the <c>meetings.read</c> scope.
/// </param>
/// <param name="BbbMeetingInfo">The elements of BigBlueButton's <c>create</c> response, with snake_case names.</param>
internal sealed record PasserelleMeetingResponse(
    Guid Guid,
    string IdempotentId,
    string Name,
    string? Created,
    string? Updated,
    bool Running,
    string? LastTimeRunning,
    string Url,
    string IsRunningUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? JoinUserUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? JoinAgentUrl,
    JsonElement Metadata,
    Dictionary<string, object?> BbbMeetingInfo,
    bool WaitForAgent,
    bool Cancelled,
    string? NotBefore,
    string? NotAfter
)
{
    private static readonly string[] s_numberFields = ["createTime", "duration"];
    private static readonly string[] s_booleanFields = ["hasUserJoined", "hasBeenForciblyEnded"];

    /// <summary>
    /// After creating or rescheduling: the metadata that cannot be used, and the hosts who are double-booked. Omitted
    /// if there is none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>Whether the server is the simulated one of the sample data. Omitted for a real server.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Simulated { get; init; }

    /// <summary>Since when no BigBlueButton server has responded for the meeting. Omitted while one does.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UnavailableSince { get; init; }

    /// <summary>Creates the response body for a meeting.</summary>
    /// <param name="baseUrl">The public base URL of Actors, without a trailing slash.</param>
    /// <param name="includeSecrets">Whether to include the agent link, the passwords and the logout URL.</param>
    public static PasserelleMeetingResponse From(MeetingInfo meeting, string baseUrl, bool includeSecrets)
    {
        var url = meeting.GetUrl(baseUrl);
        var info = new Dictionary<string, object?>(StringComparer.Ordinal);
        var visibleValues = meeting.CreateAnswer.Where(parameter =>
            includeSecrets || !parameter.Name.EndsWith("PW", StringComparison.Ordinal)
        );
        foreach (var (name, value) in visibleValues)
        {
            info.TryAdd(JsonNamingPolicy.SnakeCaseLower.ConvertName(name), ParseValue(name, value));
        }

        if (includeSecrets)
        {
            info["logout_url"] = meeting
                .Content.CreateParameters.FirstOrDefault(parameter => parameter.Name == "logoutURL")
                ?.Value;
        }

        return new(
            meeting.Id,
            meeting.Content.IdempotentId,
            meeting.Content.Name,
            Times.Format(meeting.Created),
            Times.Format(meeting.Updated),
            meeting.Running,
            Times.Format(meeting.LastTimeRunning),
            url,
            url + "is-running/",
            meeting.GetUserUrl(baseUrl),
            includeSecrets ? meeting.GetAgentUrl(baseUrl) : null,
            JsonSerializer.Deserialize<JsonElement>(meeting.Content.Metadata),
            info,
            meeting.Content.WaitsForAgent,
            meeting.IsCancelled,
            Times.Format(meeting.Content.NotBefore),
            Times.Format(meeting.Content.NotAfter)
        )
        {
            Simulated = SampleIds.IsSample(meeting.Content.Slug),
            UnavailableSince = Times.Format(meeting.UnavailableSince),
        };
    }

    /// <summary>Returns a body of the same shape that tells only whether the meeting is running or cancelled.</summary>
    public PasserelleMeetingResponse WithoutDetails() =>
        new(
            Guid,
            IdempotentId: "",
            Name: "",
            Created,
            Updated: Created,
            Running,
            LastTimeRunning: null,
            Url,
            IsRunningUrl,
            JoinUserUrl: null,
            JoinAgentUrl: null,
            Metadata: JsonElement.Parse("{}"),
            BbbMeetingInfo: [],
            WaitForAgent: false,
            Cancelled,
            NotBefore: null,
            NotAfter: null
        )
        {
            UnavailableSince = UnavailableSince,
        };

    /// <summary>
    /// Converts the value to a number or Boolean if the field is known to be one. Otherwise returns the string.
    /// </summary>
    private static object ParseValue(string name, string value)
    {
        if (
            s_numberFields.Contains(name)
            && long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        )
        {
            return number;
        }

        if (s_booleanFields.Contains(name) && value is "true" or "false")
        {
            return value is "true";
        }

        return value;
    }
}
