using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for reading and marking the current user's notifications.</summary>
internal static class ListEndpoints
{
    private const int MaxCursorLength = 200;

    public static void MapLists(this IEndpointRouteBuilder app)
    {
        var notifications = app.MapGroup("/push/notifications").RequireUser();
        notifications
            .MapGet("", ListAsync)
            .WithName("listNotifications")
            .WithSummary("Lists the user's notifications, newest first. With new=true, lists only unread ones.")
            .Produces<NotificationList>();
        notifications
            .MapGet("{id}/deliveries", ListDeliveriesAsync)
            .WithName("listDeliveries")
            .WithSummary("Returns the delivery state of a notification on each of the user's devices.")
            .Produces<DeliveryList>();
        var marks = notifications.MapGroup("{id}");
        marks
            .MapPost("ack", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Acknowledged)
            )
            .AsMarkEndpoint()
            .WithName("acknowledgeNotification")
            .WithSummary("Marks a notification as read and removes it from the user's other devices.");
        marks
            .MapPost("forget", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Forgotten)
            )
            .AsMarkEndpoint()
            .WithName("forgetNotification")
            .WithSummary("Dismisses a notification, which removes it from the user's list and other devices.");
        marks
            .MapPost("shown", MarkShownAsync)
            .AsMarkEndpoint()
            .WithName("notificationShown")
            .WithSummary("Records that the device has displayed a notification. Requires a device token.");
    }

    private static RouteHandlerBuilder AsMarkEndpoint(this RouteHandlerBuilder route) =>
        route
            .AllowDeviceToken()
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);

    private static async Task<IResult> ListAsync(
        HttpContext http,
        IGrainFactory grains,
        string? cursor = null,
        bool @new = false,
        int limit = 50
    )
    {
        if (!TryParseCursor(cursor, out var before))
        {
            return Problem.Invalid.ToResult("cursor must be a value returned with a previous page.");
        }

        if (limit is < 1 or > 100)
        {
            return Problem.Invalid.ToResult("limit must be 1 to 100.");
        }

        var page = await grains.GetCurrentUserGrain(http).ListAsync(new ListNotifications(@new, before, limit));
        return Results.Ok(
            new NotificationList([.. page.Items.Select(NotificationBody.Create)], page.Unread, FormatCursor(page.Next))
        );
    }

    private static async Task<IResult> ListDeliveriesAsync(HttpContext http, IGrainFactory grains, string id)
    {
        if (!Ids.IsNotification(id))
        {
            return PushProblems.NotificationUnknown.ToResult();
        }

        var deliveries = await grains.GetMessageGrain(NotificationIds.GetMessageId(id)).GetDeliveriesAsync(id);
        return Results.Ok(
            new DeliveryList([
                .. deliveries.Where(delivery => delivery.User == http.GetUserCaller().User).Select(DeliveryBody.Create),
            ])
        );
    }

    private static async Task<IResult> MarkAsync(
        HttpContext http,
        IGrainFactory grains,
        string id,
        NotificationMark mark
    )
    {
        if (!Ids.IsNotification(id))
        {
            return PushProblems.NotificationUnknown.ToResult();
        }

        var status = await grains.GetCurrentUserGrain(http).MarkAsync(id, mark, http.GetUserCaller().Device);
        return PushProblems.ToResult(status, PushProblems.NotificationUnknown);
    }

    private static async Task<IResult> MarkShownAsync(HttpContext http, IGrainFactory grains, string id)
    {
        // Only a device token identifies the device that displayed the notification.
        if (http.GetUserCaller().Device is not { } device || !Ids.IsNotification(id))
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

/// <summary>A notification in a user's list.</summary>
/// <param name="Origin">The portal service that sent the notification.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="Icon">The URL of an icon, or null.</param>
/// <param name="Image">The URL of a large image, or null.</param>
/// <param name="Locale">The language of the texts, or null.</param>
/// <param name="Actions">The buttons: <c>ack</c>, <c>forget</c>, or a custom action that opens its URL.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>.</param>
/// <param name="ValidFrom">The time that the notification was scheduled for, or null.</param>
/// <param name="ValidTo">When the notification expires, or null.</param>
/// <param name="Acked">Whether the user has acknowledged or dismissed the notification.</param>
/// <param name="Forgotten">Whether the user has dismissed the notification.</param>
internal sealed record NotificationBody(
    string Id,
    string Origin,
    string Summary,
    string Body,
    string? Url,
    string? Icon,
    string? Image,
    string? Locale,
    IReadOnlyList<NotificationAction> Actions,
    string Urgency,
    DateTimeOffset Created,
    DateTimeOffset? ValidFrom,
    DateTimeOffset? ValidTo,
    bool Acked,
    bool Forgotten
)
{
    public static NotificationBody Create(NotificationInfo notification)
    {
        var content = notification.Content;
        return new(
            notification.Id,
            content.Origin,
            content.Summary,
            content.Body,
            content.Url,
            content.Icon,
            content.Image,
            content.Locale,
            content.Actions,
            content.Urgency.ToText(),
            notification.Created,
            content.ValidFrom,
            content.ValidTo,
            notification.Mark is not NotificationMark.None,
            notification.Mark is NotificationMark.Forgotten
        );
    }
}

/// <summary>A page of a user's notifications, newest first.</summary>
/// <param name="Unread">The user's total number of unread notifications, capped at 1,000.</param>
/// <param name="Cursor">The cursor for the next page, or null on the last page.</param>
internal sealed record NotificationList(IReadOnlyList<NotificationBody> Items, int Unread, string? Cursor);

/// <summary>The deliveries of a notification to the user's devices.</summary>
internal sealed record DeliveryList(IReadOnlyList<DeliveryBody> Items);

/// <summary>The delivery of a notification to one device.</summary>
/// <param name="Device">The device id.</param>
/// <param name="State">
/// <c>pending</c>, <c>retrying</c>, <c>sent</c>, <c>failed</c>, <c>expired</c> or <c>gone</c>.
/// </param>
/// <param name="Attempts">The number of delivery attempts.</param>
/// <param name="LastStatus">The last attempt's HTTP status: 0 without a response, null before any attempt.</param>
/// <param name="Shown">When the device confirmed that it displayed the notification, or null.</param>
internal sealed record DeliveryBody(
    string Device,
    string State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown
)
{
    public static DeliveryBody Create(DeliveryInfo delivery) =>
        new(
            delivery.Device,
            FormatState(delivery.State),
            delivery.Attempts,
            delivery.LastStatus,
            delivery.LastAttempt,
            delivery.Shown
        );

    public static string FormatState(DeliveryState state) => state.ToString().ToLowerInvariant();
}
