using Actors.Api.Samples;

namespace Actors.Api.Notifications;

/// <summary>The screen of the sample device. It answers 404 without sample data.</summary>
internal static class SampleDeviceEndpoint
{
    public const string PathPrefix = "/sample/device/";

    private const int MaxNotifications = 10;

    public static void MapSampleDevice(this IEndpointRouteBuilder app)
    {
        app.MapGet(PathPrefix + "{key}", ShowAsync).ExcludeFromDescription();
        app.MapPost(PathPrefix + "{key}/{id}/{verb}", MarkAsync).ExcludeFromDescription();
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string key
    )
    {
        var (user, device) = await OpenAsync(store, grains, key, http.RequestAborted);
        var page = await user.ListNotificationsAsync(new(IsNew: false, Before: null, MaxNotifications));
        foreach (var notification in page.Items)
        {
            // A real device's service worker sends this receipt.
            await user.MarkShownAsync(notification.Id, device);
        }

        return SampleDevicePage.Create(http.GetPublicLanguage(), page.Items, PathPrefix + key);
    }

    private static async Task<IResult> MarkAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string key,
        string id,
        string verb
    )
    {
        var (user, _) = await OpenAsync(store, grains, key, http.RequestAborted);
        if (!NotificationIds.IsValid(id) || verb is not ("ack" or "forget"))
        {
            throw new ProblemException(Problem.NotFound);
        }

        var mark = verb is "ack" ? NotificationMark.Acknowledged : NotificationMark.Forgotten;
        await user.MarkNotificationAsync(id, mark);
        return Results.Redirect(PathPrefix + key);
    }

    private static async Task<(IUserGrain User, string Device)> OpenAsync(
        SampleSetStore store,
        IGrainFactory grains,
        string key,
        CancellationToken cancellationToken
    )
    {
        var samples = await store.GetAsync(cancellationToken);
        var user = grains.GetUserGrain(NotificationsSample.GetUser(samples));
        if (
            key != $"{NotificationsSample.GetDeviceKey(samples):N}"
            || await user.GetDevicesAsync() is not [var device, ..]
        )
        {
            throw new ProblemException(Problem.NotFound);
        }

        return (user, device.Id);
    }
}
