using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>A user's notifications.</summary>
internal static class ListEndpoints
{
    public static void MapLists(this IEndpointRouteBuilder app)
    {
        var notifications = app.MapGroup("/push/notifications").RequireUser();
        notifications
            .MapGet("", ListAsync)
            .WithName("listNotifications")
            .WithSummary("The user's notifications, the newest first; with new=true those that he did nothing with.")
            .Produces<NotificationList>();
        notifications
            .MapGet("{id}/deliveries", DeliveriesAsync)
            .WithName("listDeliveries")
            .WithSummary("What became of a notification on the user's devices.")
            .Produces<DeliveryList>();
        var marks = notifications.MapGroup("{id}");
        marks
            .MapPost("ack", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Acknowledged)
            )
            .Marks()
            .WithName("acknowledgeNotification")
            .WithSummary("The user knows; it disappears from his other devices.");
        marks
            .MapPost("forget", (HttpContext http, IGrainFactory grains, string id) =>
                MarkAsync(http, grains, id, NotificationMark.Forgotten)
            )
            .Marks()
            .WithName("forgetNotification")
            .WithSummary("The user wants to see it no more.");
        marks.MapPost("shown", ShownAsync).Marks().WithName("notificationShown").WithSummary("The device shows it.");
    }

    private static RouteHandlerBuilder Marks(this RouteHandlerBuilder route) =>
        route.OrDevice().Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);

    private static async Task<IResult> ListAsync(
        HttpContext http,
        IGrainFactory grains,
        string? cursor = null,
        bool @new = false,
        int limit = 50
    )
    {
        if (!TryRead(cursor, out var before))
        {
            return Problem.Invalid.ToResult("cursor must be one that was given with a list.");
        }

        if (limit is < 1 or > 100)
        {
            return Problem.Invalid.ToResult("limit must be 1 to 100.");
        }

        var page = await grains.GrainOf(http).ListAsync(new ListNotifications(@new, before, limit));
        return Results.Ok(
            new NotificationList([.. page.Items.Select(NotificationBody.Of)], page.Unread, Write(page.Next))
        );
    }

    private static async Task<IResult> DeliveriesAsync(HttpContext http, IGrainFactory grains, string id)
    {
        if (!Ids.IsNotification(id))
        {
            return PushProblems.NotificationUnknown.ToResult();
        }

        var deliveries = await grains.GetMessageGrain(NotificationIds.MessageOf(id)).GetDeliveriesAsync(id);
        return Results.Ok(
            new DeliveryList([
                .. deliveries.Where(delivery => delivery.User == http.CallerOf().User).Select(DeliveryBody.Of),
            ])
        );
    }

    private static async Task<IResult> MarkAsync(
        HttpContext http,
        IGrainFactory grains,
        string id,
        NotificationMark mark
    ) =>
        Ids.IsNotification(id)
            ? PushProblems.Of(
                await grains.GrainOf(http).MarkAsync(id, mark, http.CallerOf().Device),
                PushProblems.NotificationUnknown
            )
            : PushProblems.NotificationUnknown.ToResult();

    /// <summary>Said by the device itself, whose token names it.</summary>
    private static async Task<IResult> ShownAsync(HttpContext http, IGrainFactory grains, string id) =>
        http.CallerOf().Device is { } device && Ids.IsNotification(id)
            ? PushProblems.Of(await grains.GrainOf(http).ShownAsync(id, device), PushProblems.NotificationUnknown)
            : PushProblems.NotificationUnknown.ToResult();

    private static string? Write(NotificationCursor? cursor) =>
        cursor is null
            ? null
            : Base64Url.EncodeToString(
                Encoding.UTF8.GetBytes(
                    string.Create(CultureInfo.InvariantCulture, $"{cursor.Created.UtcTicks}:{cursor.Id}")
                )
            );

    private static bool TryRead(string? text, out NotificationCursor? cursor)
    {
        cursor = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        if (
            text.Length > 200
            || !Base64Url.IsValid(text)
            || Encoding.UTF8.GetString(Base64Url.DecodeFromChars(text)).Split(':', 2) is not [var ticks, var id]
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

/// <summary>A notification, as its user sees it.</summary>
/// <param name="Origin">Which service of the portal says it.</param>
/// <param name="Url">What a click opens, or null.</param>
/// <param name="Icon">An image's address, or null.</param>
/// <param name="Image">A large image's address, or null.</param>
/// <param name="Locale">The language of the texts, or null.</param>
/// <param name="Actions">Buttons; the action is <c>ack</c>, <c>forget</c>, or the caller's own, which opens its url.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>.</param>
/// <param name="ValidFrom">From when it holds, or null.</param>
/// <param name="ValidTo">Until when, or null.</param>
/// <param name="Acked">Whether the user acknowledged it.</param>
/// <param name="Forgotten">Whether he wants to see it no more.</param>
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
    public static NotificationBody Of(NotificationInfo notification)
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

/// <summary>A part of a user's list, the newest first.</summary>
/// <param name="Unread">How many he did nothing with, at most 1,000 counted.</param>
/// <param name="Cursor">Where the next part begins, or null at the end.</param>
internal sealed record NotificationList(IReadOnlyList<NotificationBody> Items, int Unread, string? Cursor);

/// <summary>What became of a notification on the user's devices.</summary>
internal sealed record DeliveryList(IReadOnlyList<DeliveryBody> Items);

/// <summary>What became of a notification on one device.</summary>
/// <param name="Device">The device's id.</param>
/// <param name="State"><c>pending</c>, <c>retrying</c>, <c>sent</c>, <c>failed</c>, <c>expired</c> or <c>gone</c>.</param>
/// <param name="Attempts">How often it was sent.</param>
/// <param name="LastStatus">The push service's last answer, 0 when there was none; null before the first.</param>
/// <param name="Shown">When the device said that it shows it, or null.</param>
internal sealed record DeliveryBody(
    string Device,
    string State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown
)
{
    public static DeliveryBody Of(DeliveryInfo delivery) =>
        new(
            delivery.Device,
            NameOf(delivery.State),
            delivery.Attempts,
            delivery.LastStatus,
            delivery.LastAttempt,
            delivery.Shown
        );

    public static string NameOf(DeliveryState state) => state.ToString().ToLowerInvariant();
}
