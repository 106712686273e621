namespace Actors.Api.Notifications;

/// <summary>Staff endpoints for looking up messages and users.</summary>
internal static class PushHistoryEndpoints
{
    public static void MapPushHistory(this IEndpointRouteBuilder app)
    {
        app.MapPost(
                "/api/push/messages/{reference}/stop",
                async (Caller caller, MessageStopService service, string reference) =>
                {
                    await service.StopNotificationAsync(caller, reference);
                    return TypedResults.NoContent();
                }
            )
            .RequireScope(PushScopes.Send)
            .WithName("stopPushMessage")
            .WithAuditAction(PushAudit.StopNotification)
            .WithSummary(
                "Stops a message that is scheduled or being sent. One to a topic or to everyone is also withdrawn."
            )
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        app.MapPost(
                "/api/push/messages/{reference}/withdraw",
                async (Caller caller, MessageStopService service, string reference) =>
                {
                    await service.WithdrawNotificationAsync(caller, reference);
                    return TypedResults.NoContent();
                }
            )
            .RequireScope(PushScopes.Send)
            .WithName("withdrawPushMessage")
            .WithAuditAction(PushAudit.WithdrawNotification)
            .WithSummary(
                "Stops a message to a topic or to everyone, and removes it from the subscription page and users' lists."
            )
            .ProducesProblem(StatusCodes.Status404NotFound);

        var routes = app.MapGroup("/api/push")
            .RequireScope(PushScopes.Manage)
            .ProducesProblem(StatusCodes.Status400BadRequest);
        routes
            .MapGet(
                "messages",
                (
                    Caller caller,
                    PushHistoryService history,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => history.ListMessagesAsync(caller, query, cancellationToken)
            )
            .WithName("listPushMessages")
            .WithAuditAction(PushAudit.ViewNotifications)
            .WithSummary("Lists the messages of all senders, newest first. Sort by `created`, `due` or `summary`.");
        routes
            .MapGet(
                "upcoming",
                (
                    Caller caller,
                    PushHistoryService history,
                    string? seriesId,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => history.ListUpcomingMessagesAsync(caller, seriesId, query, cancellationToken)
            )
            .WithName("listUpcomingPushMessages")
            .WithAuditAction(PushAudit.ViewNotifications)
            .WithSummary("Lists the scheduled messages and the future dates of repeated ones, earliest first.");
        routes
            .MapGet(
                "messages/{reference}",
                (Caller caller, PushHistoryService history, string reference, CancellationToken cancellationToken) =>
                    history.GetMessageAsync(caller, reference, cancellationToken)
            )
            .WithName("getPushMessage")
            .WithAuditAction(PushAudit.ViewNotifications)
            .WithSummary("Returns a message with the counts of its sent, waiting and unsuccessful deliveries.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        routes
            .MapGet(
                "messages/{reference}/recipients",
                (
                    Caller caller,
                    PushHistoryService history,
                    string reference,
                    bool? undelivered,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => history.ListRecipientsAsync(caller, reference, undelivered ?? false, query, cancellationToken)
            )
            .WithName("listPushRecipients")
            .WithAuditAction(PushAudit.ViewRecipients)
            .WithSummary("Lists the recipients of a message, with the delivery outcome on each of their devices.");
        routes
            .MapGet(
                "users",
                (
                    Caller caller,
                    PushHistoryService history,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => history.ListUsersAsync(caller, query, cancellationToken)
            )
            .WithName("listPushUsers")
            .WithAuditAction(PushAudit.ViewRecipients)
            .WithSummary("Lists the users who have at least one device.");
        routes
            .MapGet("users/{id}", (Caller caller, PushHistoryService history, string id, HttpContext http) =>
                history.GetUserAsync(caller, Ids.DecodeRouteId(http, id), http.RequestAborted)
            )
            .WithName("getPushUser")
            .WithAuditAction(PushAudit.ViewRecipients)
            .WithSummary("Returns a user's devices, muted senders, quiet hours, groups and scheduled messages.");
        routes
            .MapGet(
                "users/{id}/messages",
                (
                    Caller caller,
                    PushHistoryService history,
                    string id,
                    [AsParameters] ListQuery query,
                    HttpContext http
                ) => history.ListReceivedAsync(caller, Ids.DecodeRouteId(http, id), query, http.RequestAborted)
            )
            .WithName("listReceivedPushMessages")
            .WithAuditAction(PushAudit.ViewNotifications)
            .WithSummary("Lists a user's messages, newest first, with the delivery outcome on each device.");
    }
}
