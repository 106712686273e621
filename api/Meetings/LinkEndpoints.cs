using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>Personal links of a meeting: for whoever organises it.</summary>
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
            .WithSummary("Makes a link for one person, once for an id; with \"invite\": true it goes there by mail.");
        links
            .MapGet("", ListAsync)
            .RequireScope(Scopes.MeetingsRead)
            .WithExample(answer: MeetingExamples.Links)
            .WithName("listMeetingLinks")
            .WithSummary("The personal links, revoked ones too while there is room.");
        links
            .MapDelete("{id}", RevokeAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithExample(answer: MeetingExamples.Link)
            .WithName("revokeMeetingLink")
            .WithSummary("Revokes a link; whoever was invited by mail is told so.");
        links
            .MapPost("{id}/invitation", InviteAsync)
            .RequireScope(Scopes.MeetingsWrite)
            .WithExample(answer: MeetingExamples.Link)
            .WithName("inviteToMeeting")
            .WithSummary("Sends a link's invitation once more; asked again within a minute it is the same mail.");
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
            return Answer(
                await meetings.AddLinkAsync(
                    caller,
                    slug,
                    guid,
                    await Bodies.BindAsync<LinkBody>(http, LinkBody.MaxBytes)
                ),
                caller
            );
        }
        catch (ProblemException wrong) when (wrong.Problem.Status == StatusCodes.Status400BadRequest)
        {
            throw new ProblemException(MeetingProblems.Invalid, wrong.Detail);
        }
    }

    private static async Task<IResult> ListAsync(Caller caller, MeetingService meetings, string slug, string guid)
    {
        var (meeting, links) = await meetings.ListLinksAsync(caller, slug, guid);
        return Envelope.Of(links.Select(link => Describe(link, meeting, caller.Site)));
    }

    private static async Task<IResult> RevokeAsync(
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        string id
    ) => Answer(await meetings.RevokeLinkAsync(caller, slug, guid, id), caller);

    private static async Task<IResult> InviteAsync(
        Caller caller,
        MeetingService meetings,
        string slug,
        string guid,
        string id
    ) => Answer(await meetings.InviteAsync(caller, slug, guid, id), caller);

    private static IResult Answer((MeetingInfo Meeting, LinkInfo Link) done, Caller caller) =>
        Envelope.Of(Describe(done.Link, done.Meeting, caller.Site));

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
            Url = link.Revoked is null ? $"{meeting.UrlAt(address)}join/link/{link.Key}/" : null,
        };
}

/// <summary>A personal link to make, as its caller writes it.</summary>
/// <param name="Id">The caller's own id of it.</param>
/// <param name="User">The user whose devices are notified.</param>
/// <param name="Role"><c>user</c> or <c>agent</c>.</param>
/// <param name="Use"><c>multi</c> or <c>single</c>.</param>
/// <param name="Locale"><c>fr</c> or <c>en</c>.</param>
/// <param name="NotBefore">From when on it leads in.</param>
/// <param name="NotAfter">Until when.</param>
/// <param name="Invite">Whether it is sent by mail.</param>
internal sealed record LinkBody(
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        Required,
        StringLength(250),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string Id,
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        Required,
        StringLength(250),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string Name,
    [property: JsonConverter(typeof(TrimmedConverter)), StringLength(250)] string? Email = null,
    [property:
        JsonConverter(typeof(TrimmedConverter)),
        StringLength(128),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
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
        if (Given(Email) is { } email ? !MailAddresses.IsValid(email) : Invite is true)
        {
            yield return new ValidationResult(
                "email must be one mail address, such as ada@example.org; invite needs one."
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
            Given(Email),
            Given(User),
            Use is "single",
            NotBefore,
            NotAfter,
            Locale ?? "fr"
        );

    /// <summary>An empty field of a form is none.</summary>
    private static string? Given(string? text) => string.IsNullOrEmpty(text) ? null : text;
}

/// <summary>Texts of forms, without the blanks around them.</summary>
internal sealed class TrimmedConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString()?.Trim();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
