using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>Making, reading and ending a meeting.</summary>
internal static class MeetingEndpoints
{
    private static readonly JsonDocumentOptions s_options = new() { MaxDepth = 16 };

    public static void MapMeetings(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapPost("", CreateAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithName("createMeeting")
            .WithExample(MeetingExamples.Create, MeetingExamples.Meeting)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Makes a meeting, once for an idempotent_id; the same content again is the same meeting.");
        meetings
            .MapGet("{guid}", GetAsync)
            .WithName("getMeeting")
            .WithExample(answer: MeetingExamples.Meeting)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("A meeting; without the scope meetings.read without what participants may not know.");
        meetings
            .MapGet("{guid}/is-running", IsRunningAsync)
            .WithName("isMeetingRunning")
            .WithExample(answer: MeetingExamples.Running)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Whether somebody is in it, from memory.");
        meetings
            .MapGet("{guid}/attendance", GetAttendanceAsync)
            .RequireScope(Scopes.MeetingsManage)
            .WithName("getMeetingAttendance")
            .WithExample(answer: MeetingExamples.Attendance)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary("Who is in it, by name, and what became of the invitations by mail.");
        meetings
            .MapPost("{guid}/end", EndAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithName("endMeeting")
            .WithExample(answer: MeetingExamples.Ended)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithSummary(
                "Ends the conference for everybody. With close=true no link leads in any more, and appointments ahead are cancelled."
            );
    }

    /// <summary>A guid as it is written in our addresses; anything else leads nowhere.</summary>
    public static Guid? GuidOf(string text) => Guid.TryParseExact(text, "D", out var guid) ? guid : null;

    private static async Task<IResult> CreateAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        string slug
    )
    {
        var content = await Bodies.ReadAsync(http, MeetingBody.MaxBytes, body =>
        {
            try
            {
                return
                    JsonNode.Parse(
                        JsonDocument.Parse(body, s_options).RootElement.GetRawText(),
                        documentOptions: s_options
                    )
                        is JsonObject whole
                    ? MeetingBody.Read(slug, whole, http.Zone())
                    : throw new ProblemException(MeetingProblems.Invalid, "The body is no object.");
            }
            catch (Exception failure) when (failure is JsonException or InvalidOperationException or ArgumentException)
            {
                // no JSON, a member twice or of another type, or a text with half a surrogate pair
                throw new ProblemException(
                    MeetingProblems.Invalid,
                    JsonFaults.Of(failure as JsonException) ?? "The body is no JSON."
                );
            }
        });
        return Envelope.Of(
            MeetingAnswer.Of(
                await meetings.CreateAsync(caller, content, http.RequestAborted),
                caller.Site,
                isWhole: true
            )
        );
    }

    private static async Task<IResult> GetAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        return Envelope.Of(
            MeetingAnswer.Of(await meetings.GetAsync(slug, guid), caller.Site, caller.HasScope(Scopes.MeetingsRead))
        );
    }

    private static async Task<IResult> GetAttendanceAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid
    )
    {
        var found = await meetings.GetAttendanceAsync(caller, slug, guid, http.RequestAborted);
        var invitations = found.Invitations.Select(mail => new
        {
            mail.Email,
            State = $"{mail.State}".ToLowerInvariant(),
            mail.Error,
        });
        return Envelope.Of(
            new
            {
                found.Server,
                found.ServerAnswers,
                found.Attendees,
                Invitations = invitations,
            }
        );
    }

    private static async Task<IResult> EndAsync(
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        bool? close
    )
    {
        await meetings.EndAsync(caller, slug, guid, close ?? false);
        return Envelope.Of(data: null);
    }

    private static async Task<IResult> IsRunningAsync(HttpContext http, IGrainFactory grains, string slug, string guid)
    {
        if (GuidOf(guid) is not { } id || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence)
        {
            return MeetingProblems.UnknownMeeting.ToResult();
        }

        // many pages of people who wait behind one proxy ask once
        http.Response.Headers.CacheControl = "public, max-age=2";
        return Envelope.Of(presence.Running);
    }
}

/// <summary>A meeting as its caller reads it; what participants may not know is left out for them.</summary>
internal sealed record MeetingAnswer(
    Guid Guid,
    string IdempotentId,
    string Name,
    string? Created,
    string? Updated,
    bool Running,
    string? LastTimeRunning,
    string Url,
    string IsRunningUrl,
    string JoinUserUrl,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? JoinAgentUrl,
    JsonElement Metadata,
    Dictionary<string, object?> BbbMeetingInfo
)
{
    private static readonly string[] s_numbers = ["createTime", "duration"];
    private static readonly string[] s_flags = ["hasUserJoined", "hasBeenForciblyEnded"];

    /// <param name="address">The beginning of our addresses, without a slash at the end.</param>
    /// <param name="isWhole">Whether the caller may know what participants may not.</param>
    public static MeetingAnswer Of(MeetingInfo meeting, string address, bool isWhole)
    {
        var url = meeting.UrlAt(address);
        var info = new Dictionary<string, object?>(StringComparer.Ordinal);
        foreach (
            var (name, value) in meeting.CreateAnswer.Where(value =>
                isWhole || !value.Name.EndsWith("PW", StringComparison.Ordinal)
            )
        )
        {
            info.TryAdd(JsonNamingPolicy.SnakeCaseLower.ConvertName(name), ValueOf(name, value));
        }

        if (isWhole)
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
            $"{url}join/user/{meeting.UserKey}/",
            isWhole ? $"{url}join/agent/{meeting.AgentKey}/" : null,
            JsonSerializer.Deserialize<JsonElement>(meeting.Content.Metadata),
            info
        );
    }

    private static object ValueOf(string name, string value) =>
        s_numbers.Contains(name)
        && long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
        : s_flags.Contains(name) && value is "true" or "false" ? value is "true"
        : value;
}
