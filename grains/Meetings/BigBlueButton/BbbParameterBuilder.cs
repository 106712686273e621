namespace Actors.Meetings;

/// <summary>
/// Builds the parameters of BigBlueButton's <c>create</c> and <c>join</c> calls. The parameters that Actors sets itself
/// override those supplied by the API client.
/// </summary>
internal static class BbbParameterBuilder
{
    public static ImmutableArray<MeetingParameter> BuildCreateParameters(
        Guid meeting,
        MeetingDefinition content,
        string attendeePassword,
        string moderatorPassword,
        string endedUrl
    )
    {
        ImmutableArray<MeetingParameter> reserved =
        [
            new("name", BbbRules.ToSentName(content.Name)),
            new("meetingID", meeting.ToString("D")),
            // Use the same two passwords in every create call for this meeting. BigBlueButton rejects a repeated call
            // whose passwords differ, with the error idNotUnique.
            new("attendeePW", attendeePassword),
            new("moderatorPW", moderatorPassword),
            new("meetingEndedURL", endedUrl),
        ];
        return MergeParameters(reserved, content.CreateParameters);
    }

    public static ImmutableArray<MeetingParameter> BuildJoinParameters(
        Guid meeting,
        JoinMeeting join,
        MeetingDefinition content,
        string password,
        string? createTime,
        string? userId,
        string refusalUrl
    )
    {
        var isAgent = join.Role is MeetingRole.Agent;
        var presetName = isAgent ? content.AgentFullName : content.UserFullName;
        var defaultName = isAgent ? "Agent" : "Usager";

        // The name on a personal link overrides the meeting's preset name.
        var name = userId is not null ? join.FullName! : presetName ?? join.FullName ?? defaultName;
        ImmutableArray<MeetingParameter> reserved =
        [
            new("fullName", BbbRules.ToSentName(name)),
            new("meetingID", meeting.ToString("D")),
            new("role", isAgent ? "MODERATOR" : "VIEWER"),
            // BigBlueButton before 2.4 ignores the role and derives it from the password.
            new("password", password),
            .. createTime is null ? [] : new MeetingParameter[] { new("createTime", createTime) },
            .. userId is null ? [] : new MeetingParameter[] { new("userID", userId) },
        ];
        var parameters = MergeParameters(reserved, isAgent ? content.AgentParameters : content.UserParameters);

        // A client's own page for refusals takes precedence. BigBlueButton before 2.7 would need logoutURL instead, but
        // later versions also send everyone there who leaves the conference.
        return MergeParameters(parameters, [new("errorRedirectUrl", refusalUrl)]);
    }

    private static ImmutableArray<MeetingParameter> MergeParameters(
        ImmutableArray<MeetingParameter> reserved,
        ImmutableArray<MeetingParameter> supplied
    ) =>
        reserved.AddRange(
            supplied.Where(parameter =>
                !reserved.Any(other => string.Equals(other.Name, parameter.Name, StringComparison.OrdinalIgnoreCase))
            )
        );
}
