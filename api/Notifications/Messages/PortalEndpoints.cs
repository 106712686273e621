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

    private const int MaxNotificationIdsInResponse = 1_000;
    private const string IdempotencyKeyHeader = "Idempotency-Key";
    private const int MaxIdempotencyKeyLength = 256;

    /// <summary>
    /// The maximum request body size. It allows for 100,000 user IDs of maximum length plus the message content.
    /// </summary>
    internal const int MaxRequestBytes = 20 << 20;

    public static void MapPortal(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/users/{id}/tokens", CreateTokenAsync)
            .RequireScope(PushScopes.User)
            .WithName("createUserToken")
            .WithAuditAction(PushAudit.CreateUserToken)
            .WithSummary(
                "Creates a short-lived token that lets a user's browser subscribe to notifications and read them."
            )
            .Produces<UserTokenResponse>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        var messages = app.MapGroup("/api/notifications").RequireScope(PushScopes.Send);
        messages
            .MapPost("", SendAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes))
            .WithExample(Example)
            .WithName("sendNotification")
            .WithAuditAction(PushAudit.SendNotification)
            .WithSummary(
                "Sends a message to one user, a list of users (at most 100,000), a group, a topic or everyone. "
                    + "A retry with the same `id` or `Idempotency-Key` header does not send the message twice."
            )
            .Produces<MessageAcceptedResponse>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status409Conflict);
        messages
            .MapGet("{id}", GetAsync)
            .WithName("getNotification")
            .WithSummary("Returns the progress of a message and the delivery state on each device.")
            .Produces<MessageProgressResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        messages
            .MapPut("{id}", ReplaceAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes))
            .WithExample(Example)
            .WithName("replaceNotification")
            .WithAuditAction(PushAudit.EditNotification)
            .WithSummary(
                "Replaces the text, times and recipients of a scheduled message. Without `validFrom`, it is sent now."
            )
            .Produces<MessageAcceptedResponse>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        messages
            .MapPost("{id}/cancel", async (string id, Caller caller, NotificationService notifications) =>
            {
                await notifications.CancelNotificationAsync(caller, id);
                return TypedResults.NoContent();
            })
            .WithName("cancelNotification")
            .WithAuditAction(PushAudit.StopNotification)
            .WithSummary("Cancels a scheduled message. Its `id` stays in use, so repeating its request sends nothing.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<UserTokenResponse> CreateTokenAsync(
        string id,
        Caller caller,
        NotificationService notifications,
        HttpContext http
    )
    {
        var user = Ids.DecodeRouteId(http, id);
        if (!Ids.IsValidUserOrGroupId(user))
        {
            throw ProblemException.ForField("id", Translatable("A user id must have 1 to 128 characters."));
        }

        return await notifications.CreateUserTokenAsync(caller, user, http.RequestAborted);
    }

    private static async Task<IResult> SendAsync(
        NewNotification message,
        Caller caller,
        NotificationService notifications,
        [FromHeader(Name = IdempotencyKeyHeader)] string? key
    )
    {
        if (key?.Length > MaxIdempotencyKeyLength)
        {
            throw ProblemException.ForField(
                IdempotencyKeyHeader,
                Translatable("Idempotency-Key must have at most 256 characters.")
            );
        }

        var command = message.ToCommand();
        var id = await notifications.SendAsync(caller, message, command, key ?? "");
        return Accept(id, message, command);
    }

    private static async Task<IResult> ReplaceAsync(
        string id,
        NewNotification message,
        Caller caller,
        NotificationService notifications
    )
    {
        var command = message.ToCommand();
        await notifications.ReplaceNotificationAsync(caller, id, message, command);
        return Accept(id, message, command);
    }

    private static IResult Accept(string id, NewNotification message, SendMessage command)
    {
        var ids =
            message.Users is not null && command.Users.Length <= MaxNotificationIdsInResponse
                ? command.Users.Select(user => NotificationIds.ForRecipient(id, user)).ToList()
                : null;
        return Results.Accepted($"/api/notifications/{id}", new MessageAcceptedResponse(id, ids));
    }

    private static Task<MessageProgressResponse> GetAsync(
        string id,
        Caller caller,
        NotificationService notifications,
        CancellationToken cancellationToken
    ) => notifications.GetMessageProgressAsync(caller, id, cancellationToken);
}

/// <summary>A message that was accepted for delivery.</summary>
/// <param name="Ids">
/// The ID of each recipient's notification, in the order of <c>users</c>. Present only if <c>users</c> has at most
/// 1,000 entries.
/// </param>
internal sealed record MessageAcceptedResponse(
    string Id,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Ids = null
);
