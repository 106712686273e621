using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for reading and marking the current user's notifications.</summary>
internal static class NotificationListEndpoints
{
    private const int MaxCursorLength = 200;

    public static void MapNotificationList(this IEndpointRouteBuilder app)
    {
        var notifications = app.MapGroup("/push/notifications").RequireUserToken();
        notifications
            .MapGet("", ListAsync)
            .WithName("listNotifications")
            .WithSummary("Lists the user's notifications, newest first. With new=true, lists only unread ones.");
        notifications
            .MapGet("unread", ListUnreadAsync)
            .AllowDeviceToken()
            .WithName("listUnreadNotificationIds")
            .WithSummary(
                "Lists the IDs of the unread notifications, newest first, so that a device can close the others."
            );
        notifications
            .MapGet("{id}/deliveries", ListDeliveriesAsync)
            .WithName("listDeliveries")
            .WithSummary("Returns the delivery state of a notification on each of the user's devices.");
        var marks = notifications.MapGroup("{id}");
        marks
            .MapPost("ack", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Acknowledged)
            )
            .WithMarkingConventions()
            .WithName("acknowledgeNotification")
            .WithSummary("Marks a notification as read, and cancels its waiting deliveries.");
        marks
            .MapPost("forget", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Forgotten)
            )
            .WithMarkingConventions()
            .WithName("forgetNotification")
            .WithSummary("Dismisses a notification, which removes it from the user's list.");
        marks
            .MapPost("shown", MarkShownAsync)
            .WithMarkingConventions()
            .WithName("notificationShown")
            .WithSummary("Records that the device has displayed a notification. Requires a device token.");
    }

    private static RouteHandlerBuilder WithMarkingConventions(this RouteHandlerBuilder route) =>
        route
            .AllowDeviceToken()
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);

    private static async Task<NotificationList> ListAsync(
        HttpContext http,
        IGrainFactory grains,
        string? cursor = null,
        bool @new = false,
        int limit = 50
    )
    {
        if (!TryParseCursor(cursor, out var before))
        {
            throw ProblemException.ForField(
                "cursor",
                Translatable("cursor must be a value returned with a previous page.")
            );
        }

        if (limit is < 1 or > 100)
        {
            throw ProblemException.ForField("limit", Translatable("limit must be 1 to 100."));
        }

        var page = await grains
            .GetCurrentUserGrain(http)
            .ListNotificationsAsync(new ListNotifications(@new, before, limit));
        return new NotificationList(
            [.. page.Items.Select(NotificationResponse.Create)],
            page.Unread,
            FormatCursor(page.Next)
        );
    }

    private static async Task<FeedPage<string>> ListUnreadAsync(
        HttpContext http,
        IGrainFactory grains,
        string? cursor = null,
        int limit = 100
    )
    {
        var page = await ListAsync(http, grains, cursor, @new: true, limit);
        return new([.. page.Items.Select(notification => notification.Id)], page.Cursor);
    }

    private static async Task<ListPage<PushDeliveryResponse>> ListDeliveriesAsync(
        HttpContext http,
        IGrainFactory grains,
        string id,
        [AsParameters] PageQuery query
    )
    {
        if (!NotificationIds.IsValid(id))
        {
            throw new ProblemException(PushProblems.NotificationUnknown);
        }

        var deliveries = await grains
            .GetMessageGrain(NotificationIds.GetMessageId(id))
            .GetDeliveriesAsync(id, http.GetUserCaller().User);

        // Users choose their endpoints, so the reason would let them read other servers' responses through Actors.
        return deliveries.Select(delivery => PushDeliveryResponse.Create(delivery with { Reason = null })).Page(query);
    }

    private static async Task<IResult> MarkAsync(
        HttpContext http,
        IGrainFactory grains,
        string id,
        NotificationMark mark
    )
    {
        if (!NotificationIds.IsValid(id))
        {
            return PushProblems.NotificationUnknown.ToResult();
        }

        var status = await grains.GetCurrentUserGrain(http).MarkNotificationAsync(id, mark);
        return PushProblems.ToResult(status, PushProblems.NotificationUnknown);
    }

    private static async Task<IResult> MarkShownAsync(HttpContext http, IGrainFactory grains, string id)
    {
        // Only a device token identifies the device that displayed the notification.
        if (http.GetUserCaller().Device is not { } device || !NotificationIds.IsValid(id))
        {
            return PushProblems.NotificationUnknown.ToResult();
        }

        var status = await grains.GetCurrentUserGrain(http).MarkShownAsync(id, device);
        return PushProblems.ToResult(status, PushProblems.NotificationUnknown);
    }

    private static string? FormatCursor(NotificationCursor? cursor) =>
        cursor is null
            ? null
            : Base64Url.EncodeToString(
                Encoding.UTF8.GetBytes(
                    string.Create(CultureInfo.InvariantCulture, $"{cursor.Created.UtcTicks}:{cursor.Id}")
                )
            );

    private static bool TryParseCursor(string? text, out NotificationCursor? cursor)
    {
        cursor = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        if (text.Length > MaxCursorLength || !Base64Url.IsValid(text))
        {
            return false;
        }

        var parts = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(text)).Split(':', 2);
        if (
            parts is not [var ticks, var id]
            || !long.TryParse(ticks, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || number > DateTimeOffset.MaxValue.UtcTicks
        )
        {
            return false;
        }

        cursor = new NotificationCursor(new DateTimeOffset(number, TimeSpan.Zero), id);
        return true;
    }
}

/// <summary>A page of a user's notifications, newest first.</summary>
/// <param name="Unread">The user's total number of unread notifications, capped at 1,000.</param>
/// <param name="Cursor">The cursor for the next page, or null on the last page.</param>
internal sealed record NotificationList(IReadOnlyList<NotificationResponse> Items, int Unread, string? Cursor);
