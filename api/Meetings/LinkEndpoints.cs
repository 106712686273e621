using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The endpoints with which an organizer manages a meeting's personal links.</summary>
internal static class LinkEndpoints
{
    public static void MapLinks(this IEndpointRouteBuilder meetings)
    {
        var links = meetings.MapGroup("{guid}/links").ProducesProblem(StatusCodes.Status404NotFound);
        links
            .MapPost("", AddAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithExample(MeetingExamples.AddLink, MeetingExamples.Link)
            .WithName("addMeetingLink")
            .WithSummary("Creates a personal link, idempotently by id. With \"invite\": true, also emails it.");
        links
            .MapGet("", ListAsync)
            .RequireScope(Scopes.MeetingsRead)
            .WithExample(response: MeetingExamples.Links)
            .WithName("listMeetingLinks")
            .WithSummary("Lists a meeting's personal links, including recently revoked ones.");
        links
            .MapDelete("{id}", RevokeAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithExample(response: MeetingExamples.Link)
            .WithName("revokeMeetingLink")
            .WithSummary("Revokes a link and emails a cancellation if an invitation was sent.");
        links
            .MapPost("{id}/invitation", InviteAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithExample(response: MeetingExamples.Link)
            .WithName("inviteToMeeting")
            .WithSummary("Resends a link's invitation. Requests within one minute are deduplicated.");
    }

    private static async Task<IResult> AddAsync(
        HttpContext http,
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid
    )
    {
        try
        {
            var body = await RequestBodies.BindAsync<LinkBody>(http, LinkBody.MaxBytes);
            return ToResult(await meetings.AddLinkAsync(caller, slug, guid, body), caller);
        }
        catch (ProblemException exception) when (exception.Problem.Status == StatusCodes.Status400BadRequest)
        {
            throw new ProblemException(MeetingProblems.Invalid, exception.Detail);
        }
    }

    private static async Task<IResult> ListAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        var (meeting, links) = await meetings.ListLinksAsync(caller, slug, guid);
        return Envelope.Success(links.Select(link => Describe(link, meeting, caller.BaseUrl)));
    }

    private static async Task<IResult> RevokeAsync(
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        string id
    ) => ToResult(await meetings.RevokeLinkAsync(caller, slug, guid, id), caller);

    private static async Task<IResult> InviteAsync(
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        string id
    ) => ToResult(await meetings.InviteAsync(caller, slug, guid, id), caller);

    private static IResult ToResult((MeetingInfo Meeting, LinkInfo Link) result, Caller caller) =>
        Envelope.Success(Describe(result.Link, result.Meeting, caller.BaseUrl));

    private static object Describe(LinkInfo link, MeetingInfo meeting, string address) =>
        new
        {
            link.Content.Id,
            Role = link.Content.Role is MeetingRole.Agent ? "agent" : "user",
            link.Content.Name,
            link.Content.Email,
            link.Content.User,
            Use = link.Content.IsSingle ? "single" : "multi",
            link.Content.Locale,
            NotBefore = Times.Format(link.Content.NotBefore),
            NotAfter = Times.Format(link.Content.NotAfter),
            Created = Times.Format(link.Created),
            FirstUsed = Times.Format(link.FirstUsed),
            link.Joined,
            Revoked = Times.Format(link.Revoked),
            Invited = Times.Format(link.Invited),
            Url = link.Revoked is null ? $"{meeting.GetUrl(address)}join/link/{link.Key}/" : null,
        };
}

/// <summary>The request body for creating a personal link.</summary>
/// <param name="Id">The caller's ID for the link, which makes the request idempotent.</param>
/// <param name="Name">The participant's display name.</param>
/// <param name="Email">The recipient of the invitation. Required if <c>invite</c> is true.</param>
/// <param name="User">The user who receives a push reminder before the meeting.</param>
/// <param name="Role"><c>user</c> (the default) or <c>agent</c>, who joins as a moderator.</param>
/// <param name="Use"><c>multi</c> (the default) or <c>single</c> for a link that works only once.</param>
/// <param name="Locale">The language of the invitation: <c>fr</c> (the default) or <c>en</c>.</param>
/// <param name="NotBefore">When the link becomes valid.</param>
/// <param name="NotAfter">When the link expires.</param>
/// <param name="Invite">Whether to email an invitation.</param>
internal sealed record LinkBody(
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        Required,
        StringLength(250),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Id,
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        Required,
        StringLength(250),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Name,
    [property: JsonConverter(typeof(TrimmedConverter)), StringLength(250)] string? Email = null,
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        StringLength(128),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string? User = null,
    [property: AllowedValues(null, "user", "agent")] string? Role = null,
    [property: AllowedValues(null, "multi", "single")] string? Use = null,
    [property: AllowedValues(null, "fr", "en")] string? Locale = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotAfter = null,
    bool? Invite = null
) : IValidatableObject
{
    public const int MaxBytes = 16 << 10;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        var email = NullIfEmpty(Email);
        var isEmailValid = email is null ? Invite is not true : MailAddresses.IsValid(email);
        if (!isEmailValid)
        {
            yield return new ValidationResult(
                "email must be a single email address, such as ada@example.org. It is required if invite is true."
            );
        }

        if (NotBefore > NotAfter)
        {
            yield return new ValidationResult("not_after is before not_before.");
        }
    }

    public LinkContent ToContent() =>
        new(
            Id,
            Role is "agent" ? MeetingRole.Agent : MeetingRole.User,
            Name,
            NullIfEmpty(Email),
            NullIfEmpty(User),
            Use is "single",
            NotBefore,
            NotAfter,
            Locale ?? "fr"
        );

    /// <summary>Treats an empty form field as missing.</summary>
    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
}

/// <summary>Trims leading and trailing white space when reading JSON strings.</summary>
internal sealed class TrimmedConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString()?.Trim();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
