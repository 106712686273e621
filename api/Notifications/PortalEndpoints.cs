using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>What a portal's server does: tokens for its users, messages to them.</summary>
internal static class PortalEndpoints
{
    private const string Example = """
        {"id":"permit-4711-ready","user":"ada","origin":"permits","summary":"Your permit is ready","body":"Bring your passport.",
        "url":"https://portal.example.org/permits/4711","actions":[{"action":"ack","title":"OK"}],"ttl":86400,"urgency":"normal","topic":"permit-4711"}
        """;

    private const int MaxListedIds = 1_000;

    /// <summary>100,000 users of the longest ids, and a text.</summary>
    internal const int MaxBytes = 20 << 20;

    public static void MapPortal(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/users/{id}/tokens", TokenAsync)
            .RequireScope(Scopes.PushUser)
            .WithName("createUserToken")
            .WithSummary(
                "Makes a short-lived token with which a user's pages subscribe his browsers and show his notifications."
            )
            .Produces<UserTokenBody>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        var messages = app.MapGroup("/api/notifications").RequireScope(Scopes.PushSend);
        messages
            .MapPost("", SendAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes), new WrongBodyIsInvalid())
            .WithExample(Example)
            .WithName("sendNotification")
            .WithSummary(
                "Notifies a user, up to 100,000 users, or the members of a group. The same id, or the same Idempotency-Key, is the same notification."
            )
            .Produces<SentBody>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status409Conflict);
        messages
            .MapGet("{id}", GetAsync)
            .WithName("getNotification")
            .WithSummary("How a notification stands: told, delivered, failed, by device.")
            .Produces<MessageBody>()
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<UserTokenBody> TokenAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        var id = Ids.FromRoute(http)
            ?? throw new ProblemException(Problem.Invalid, "A user's id has 1 to 128 characters.");
        return await notifications.CreateUserTokenAsync(caller, id, http.RequestAborted);
    }

    private static async Task<IResult> SendAsync(
        NewNotification message,
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        var key = http.Request.Headers["Idempotency-Key"].ToString();
        if (key.Length > 256)
        {
            throw new ProblemException(Problem.Invalid, "An Idempotency-Key has 256 characters at most.");
        }

        var command = message.ToCommand();
        var id = await notifications.SendAsync(caller, message, command, key);
        var ids =
            message.Users is not null && command.Users.Length <= MaxListedIds
                ? command.Users.Select(user => NotificationIds.OfMany(id, user)).ToList()
                : null;
        return Results.Accepted($"/api/notifications/{id}", new SentBody(id, ids));
    }

    private static async Task<MessageBody> GetAsync(string id, Caller caller, NotificationService notifications)
    {
        var (message, deliveries) = await notifications.GetAsync(caller, id);
        return MessageBody.Of(id, message, deliveries);
    }
}

/// <summary>A token for a user's pages.</summary>
internal sealed record UserTokenBody(string Token, DateTimeOffset Expires);

/// <summary>A message that will be said.</summary>
/// <param name="Ids">The ids of its notifications, in the order of the users, for a list of 1,000 at most.</param>
internal sealed record SentBody(
    string Id,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Ids
);

/// <summary>How a message, or one of its notifications, stands.</summary>
/// <param name="Id">The id that was asked for.</param>
/// <param name="Origin">Which service of the portal says it.</param>
/// <param name="Url">What a click opens, or null.</param>
/// <param name="User">The one user it is for, or null.</param>
/// <param name="Group">The group it is for, or null.</param>
/// <param name="Total">For how many users it is; 0 for a group.</param>
/// <param name="Told">How many have it on their lists.</param>
/// <param name="Done">Whether all have.</param>
/// <param name="Counts">How the message's deliveries stand.</param>
/// <param name="Deliveries">The deliveries of this notification; none for a message to many.</param>
internal sealed record MessageBody(
    string Id,
    string Origin,
    string Summary,
    string Body,
    string? Url,
    DateTimeOffset Created,
    string? User,
    string? Group,
    int Total,
    int Told,
    bool Done,
    IReadOnlyDictionary<string, long> Counts,
    IReadOnlyList<DeliveryBody> Deliveries
)
{
    public static MessageBody Of(string id, MessageInfo message, IEnumerable<DeliveryInfo> deliveries) =>
        new(
            id,
            message.Content.Origin,
            message.Content.Summary,
            message.Content.Body,
            message.Content.Url,
            message.Created,
            message.User,
            message.Group,
            message.Total,
            message.Notified,
            message.IsDone,
            message.Counts.ToDictionary(
                count => DeliveryBody.NameOf(count.State),
                count => count.Count,
                StringComparer.Ordinal
            ),
            [.. deliveries.Select(DeliveryBody.Of)]
        );
}

/// <summary>A message, as a portal writes it, for one of a user, a list of users and a group.</summary>
/// <param name="Origin">Which service of the portal says it.</param>
/// <param name="Body">The text, or null.</param>
/// <param name="Id">The message's id, or null when the portal gives none.</param>
/// <param name="User">The one user it is for.</param>
/// <param name="Users">The users it is for.</param>
/// <param name="Group">The group it is for.</param>
/// <param name="Url">What a click opens.</param>
/// <param name="Icon">An image's address.</param>
/// <param name="Image">A large image's address.</param>
/// <param name="Locale">The language of the texts.</param>
/// <param name="Actions">Buttons, at most 2.</param>
/// <param name="Ttl">For how many seconds a push service may keep it; a day when null.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>.</param>
/// <param name="Topic">A newer one of the same topic replaces it where it was not delivered yet.</param>
/// <param name="ValidFrom">Before this nobody hears of it.</param>
/// <param name="ValidTo">After this nobody hears of it any more.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record NewNotification(
    [property: StringLength(64, MinimumLength = 1), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Origin,
    [property:
        StringLength(200, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string Summary,
    [property: StringLength(2_000), RegularExpression(Patterns.Lines, ErrorMessage = Patterns.LineWords)]
        string? Body = null,
    [property: StringLength(64, MinimumLength = 1), RegularExpression(Patterns.Id, ErrorMessage = Patterns.IdWords)]
        string? Id = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string? User = null,
    [property: Length(1, 100_000)] IReadOnlyList<string>? Users = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string? Group = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkWords)]
        string? Url = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkWords)]
        string? Icon = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkWords)]
        string? Image = null,
    [property: StringLength(35), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? Locale = null,
    [property: MaxLength(2)] IReadOnlyList<NewAction>? Actions = null,
    [property: Range(0, 28 * 86_400)] int? Ttl = null,
    [property: AllowedValues(null, "very-low", "low", "normal", "high")] string? Urgency = null,
    [property: StringLength(32, MinimumLength = 1), RegularExpression(Patterns.Id, ErrorMessage = Patterns.IdWords)]
        string? Topic = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ValidFrom = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ValidTo = null
) : IValidatableObject
{
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (new object?[] { User, Users, Group }.Count(given => given is not null) != 1)
        {
            yield return new ValidationResult("Give one of user, users and group.", [nameof(User)]);
        }

        if (Users?.All(Ids.IsUser) is false)
        {
            yield return new ValidationResult("Ids have 1 to 128 characters.", [nameof(Users)]);
        }

        if (Actions?.Contains(null!) is true)
        {
            yield return new ValidationResult("actions has one that is null.", [nameof(Actions)]);
        }

        if (ValidTo <= ValidFrom || ValidTo <= validationContext.GetRequiredService<TimeProvider>().GetUtcNow())
        {
            yield return new ValidationResult("It is over before it begins.", [nameof(ValidTo)]);
        }
    }

    internal SendMessage ToCommand()
    {
        var content = new NotificationContent(
            Origin,
            Summary,
            Body ?? "",
            Url,
            Icon,
            Image,
            Locale,
            [.. (Actions ?? []).Select(action => new NotificationAction(action.Action, action.Title, action.Url))],
            Ttl ?? 86_400,
            Urgencies.Parse(Urgency ?? "normal"),
            Topic,
            ValidFrom,
            ValidTo
        );
        ImmutableArray<string> users = [.. (Users ?? []).Distinct(StringComparer.Ordinal)];
        return new SendMessage(
            [
                .. SHA256.HashData(
                    JsonSerializer.SerializeToUtf8Bytes(
                        new
                        {
                            content,
                            User,
                            users,
                            Group,
                        }
                    )
                ),
            ],
            content,
            User,
            users,
            Group
        );
    }
}

/// <summary>A button of a notification.</summary>
/// <param name="Action"><c>ack</c>, <c>forget</c>, or the portal's own, which opens <paramref name="Url"/>.</param>
/// <param name="Url">What it opens, or null.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record NewAction(
    [property: StringLength(32, MinimumLength = 1), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Action,
    [property: StringLength(60, MinimumLength = 1), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Title,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkWords)]
        string? Url = null
);
