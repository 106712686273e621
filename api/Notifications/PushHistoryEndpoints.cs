namespace Actors.Api.Notifications;

/// <summary>Messages, people and groups, for staff.</summary>
internal static class PushHistoryEndpoints
{
    public static void MapPushHistory(this IEndpointRouteBuilder app)
    {
        var routes = app.MapGroup("/api/push")
            .RequireScope(Scopes.PushManage)
            .ProducesProblem(StatusCodes.Status400BadRequest);
        routes
            .MapGet(
                "messages",
                (Caller caller, PushHistoryService history, [AsParameters] ListQuery query, CancellationToken stop) =>
                    history.ListMessagesAsync(caller, query, stop)
            )
            .WithName("listPushMessages")
            .WithSummary("The messages of all senders, the newest first; sorts by created or summary.");
        routes
            .MapGet(
                "messages/{reference}",
                (Caller caller, PushHistoryService history, string reference, CancellationToken stop) =>
                    history.GetMessageAsync(caller, reference, stop)
            )
            .WithName("getPushMessage")
            .WithSummary("A message, and its deliveries counted by device.")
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
                    CancellationToken stop
                ) => history.ListRecipientsAsync(caller, reference, undelivered ?? false, query, stop)
            )
            .WithName("listPushRecipients")
            .WithSummary("The recipients of a message, with its fate on each of their devices.");
        routes
            .MapGet(
                "users",
                (Caller caller, PushHistoryService history, [AsParameters] ListQuery query, CancellationToken stop) =>
                    history.ListUsersAsync(caller, query, stop)
            )
            .WithName("listPushUsers")
            .WithSummary("The users who have a device.");
        routes
            .MapGet("users/{id}", (Caller caller, PushHistoryService history, HttpContext http) =>
                history.GetUserAsync(caller, Ids.FromRoute(http), http.RequestAborted)
            )
            .WithName("getPushUser")
            .WithSummary("A user's devices, mutes, quiet hours, groups and scheduled messages.");
        routes
            .MapGet(
                "users/{id}/messages",
                (Caller caller, PushHistoryService history, [AsParameters] ListQuery query, HttpContext http) =>
                    history.ListReceivedAsync(caller, Ids.FromRoute(http), query, http.RequestAborted)
            )
            .WithName("listReceivedPushMessages")
            .WithSummary("A user's messages, the newest first, with their fate on each device.");
        routes
            .MapGet(
                "groups",
                (Caller caller, PushHistoryService history, [AsParameters] ListQuery query, CancellationToken stop) =>
                    history.ListGroupsAsync(caller, query, stop)
            )
            .WithName("listPushGroups")
            .WithSummary("The groups, with how many members they have.");
        routes
            .MapGet(
                "groups/{id}",
                (Caller caller, PushHistoryService history, [AsParameters] ListQuery query, HttpContext http) =>
                    history.ListMembersAsync(caller, Ids.FromRoute(http), query, http.RequestAborted)
            )
            .WithName("listPushGroupMembers")
            .WithSummary("Searches the members of a group; sorts by user or added.");
    }
}
