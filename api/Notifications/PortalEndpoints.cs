using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Endpoints that a portal's back end calls to create user tokens and send messages.</summary>
internal static class PortalEndpoints
{
    private const string Example = """
        {"id":"permit-4711-ready","user":"ada","origin":"permits","summary":"Your permit is ready",
        "body":"Bring your passport.","url":"https://portal.example.org/permits/4711",
        "actions":[{"action":"ack","title":"OK"}],"ttl":86400,"urgency":"normal","topic":"permit-4711"}
        """;

    private const int MaxListedIds = 1_000;
    private const int MaxIdempotencyKeyLength = 256;

    /// <summary>The body size limit, which fits 100,000 user ids of maximum length plus the content.</summary>
    internal const int MaxBytes = 20 << 20;

    public static void MapPortal(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/users/{id}/tokens", CreateTokenAsync)
            .RequireScope(Scopes.PushUser)
            .WithName("createUserToken")
            .WithSummary(
                "Creates a short-lived token that lets a user's pages subscribe devices and read notifications."
            )
            .Produces<UserTokenBody>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        var messages = app.MapGroup("/api/notifications").RequireScope(Scopes.PushSend);
        messages
            .MapPost("", SendAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes), new ReportBindingErrorsAsInvalid())
            .WithExample(Example)
            .WithName("sendNotification")
            .WithSummary(
                "Notifies a user, up to 100,000 users, or the members of a group. "
                    + "Repeating a request with the same id or Idempotency-Key does not send it again."
            )
            .Produces<SentBody>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status409Conflict);
        messages
            .MapGet("{id}", GetAsync)
            .WithName("getNotification")
            .WithSummary("Returns the progress of a message and the delivery state on each device.")
            .Produces<MessageBody>()
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<UserTokenBody> CreateTokenAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        var id = Ids.FromRoute(http)
            ?? throw new ProblemException(Problem.Invalid, "A user id must have 1 to 128 characters.");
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
        if (key.Length > MaxIdempotencyKeyLength)
        {
            throw new ProblemException(Problem.Invalid, "Idempotency-Key must have at most 256 characters.");
        }

        var command = message.ToCommand();
        var id = await notifications.SendAsync(caller, message, command, key);
        var ids =
            message.Users is not null && command.Users.Length <= MaxListedIds
                ? command.Users.Select(user => NotificationIds.ForRecipient(id, user)).ToList()
                : null;
        return Results.Accepted($"/api/notifications/{id}", new SentBody(id, ids));
    }

    private static async Task<MessageBody> GetAsync(string id, Caller caller, NotificationService notifications)
    {
        var (message, deliveries) = await notifications.GetAsync(caller, id);
        return MessageBody.Create(id, message, deliveries);
    }
}

/// <summary>A token for a user's pages.</summary>
internal sealed record UserTokenBody(string Token, DateTimeOffset Expires);

/// <summary>A message that was accepted for delivery.</summary>
/// <param name="Ids">The notification ids, in recipient order. Present only for a list of up to 1,000 users.</param>
internal sealed record SentBody(
    string Id,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Ids
);

/// <summary>The delivery progress of a message or of one of its notifications.</summary>
/// <param name="Id">The requested message or notification id.</param>
/// <param name="Origin">The portal service that sent the message.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="User">The id of the single recipient, or null.</param>
/// <param name="Group">The id of the recipient group, or null.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="Told">The number of recipients notified so far.</param>
/// <param name="Done">Whether all recipients have been processed. Deliveries can still be pending.</param>
/// <param name="Counts">The number of the message's deliveries in each state.</param>
/// <param name="Deliveries">The notification's deliveries. Empty for the id of a message to a list or group.</param>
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
    public static MessageBody Create(string id, MessageInfo message, IEnumerable<DeliveryInfo> deliveries) =>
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
                count => DeliveryBody.FormatState(count.State),
                count => count.Count,
                StringComparer.Ordinal
            ),
            [.. deliveries.Select(DeliveryBody.Create)]
        );
}

/// <summary>A message to send. Exactly one of <c>user</c>, <c>users</c> and <c>group</c> must be set.</summary>
/// <param name="Origin">The portal service that sends the message. Users can mute an origin.</param>
/// <param name="Summary">The title.</param>
/// <param name="Body">The text, or null.</param>
/// <param name="Id">The message id, which makes the request idempotent. If null, an id is generated.</param>
/// <param name="User">The id of a single recipient.</param>
/// <param name="Users">The ids of up to 100,000 recipients.</param>
/// <param name="Group">The id of the recipient group.</param>
/// <param name="Url">The URL that a click opens.</param>
/// <param name="Icon">The URL of an icon.</param>
/// <param name="Image">The URL of a large image.</param>
/// <param name="Locale">The language of the texts.</param>
/// <param name="Actions">At most two buttons.</param>
/// <param name="Ttl">How long a push service may store the message, in seconds. Defaults to one day.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> (the default) or <c>high</c>.</param>
/// <param name="Topic">A newer message with the same topic replaces this one if it is still undelivered.</param>
/// <param name="ValidFrom">When to send the message. If null, it is sent immediately.</param>
/// <param name="ValidTo">When the message expires. After that it is neither delivered nor listed.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record NewNotification(
    [property:
        StringLength(64, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Origin,
    [property:
        StringLength(200, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Summary,
    [property: StringLength(2_000), RegularExpression(Patterns.Lines, ErrorMessage = Patterns.LineMessage)]
        string? Body = null,
    [property: StringLength(64, MinimumLength = 1), RegularExpression(Patterns.Id, ErrorMessage = Patterns.IdMessage)]
        string? Id = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string? User = null,
    [property: Length(1, 100_000)] IReadOnlyList<string>? Users = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string? Group = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkMessage)]
        string? Url = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkMessage)]
        string? Icon = null,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkMessage)]
        string? Image = null,
    [property: StringLength(35), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
        string? Locale = null,
    [property: MaxLength(2)] IReadOnlyList<NewAction>? Actions = null,
    [property: Range(0, 28 * 86_400)] int? Ttl = null,
    [property: AllowedValues(null, "very-low", "low", "normal", "high")] string? Urgency = null,
    [property: StringLength(32, MinimumLength = 1), RegularExpression(Patterns.Id, ErrorMessage = Patterns.IdMessage)]
        string? Topic = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ValidFrom = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ValidTo = null
) : IValidatableObject
{
    private const int DefaultTtlSeconds = 86_400;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (new object?[] { User, Users, Group }.Count(given => given is not null) != 1)
        {
            yield return new ValidationResult("Specify exactly one of user, users and group.", [nameof(User)]);
        }

        if (Users?.All(Ids.IsUser) is false)
        {
            yield return new ValidationResult("Ids must have 1 to 128 characters.", [nameof(Users)]);
        }

        if (Actions?.Contains(null!) is true)
        {
            yield return new ValidationResult("actions must not contain null.", [nameof(Actions)]);
        }

        if (ValidTo <= ValidFrom || ValidTo <= validationContext.GetRequiredService<TimeProvider>().GetUtcNow())
        {
            yield return new ValidationResult("validTo must be in the future and after validFrom.", [nameof(ValidTo)]);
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
            Ttl ?? DefaultTtlSeconds,
            Urgencies.Parse(Urgency ?? "normal"),
            Topic,
            ValidFrom,
            ValidTo
        );
        ImmutableArray<string> users = [.. (Users ?? []).Distinct(StringComparer.Ordinal)];
        var request = JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                content,
                User,
                users,
                Group,
            }
        );
        ImmutableArray<byte> fingerprint = [.. SHA256.HashData(request)];
        return new SendMessage(fingerprint, content, User, users, Group);
    }
}

/// <summary>A button on a notification.</summary>
/// <param name="Action"><c>ack</c>, <c>forget</c>, or a custom name. A custom action opens the URL.</param>
/// <param name="Url">The URL that a custom action opens, or null.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
public sealed record NewAction(
    [property:
        StringLength(32, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Action,
    [property:
        StringLength(60, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Title,
    [property: StringLength(1_000), RegularExpression(Patterns.Link, ErrorMessage = Patterns.LinkMessage)]
        string? Url = null
);
