using Actors.Api.Samples;

namespace Actors.Api.Notifications;

/// <summary>The screen of the sample device. It answers 404 without sample data.</summary>
internal static class SampleDeviceEndpoint
{
    public const string PathPrefix = "/sample/device/";

    private const int MaxNotifications = 10;

    public static void MapSampleDevice(this IEndpointRouteBuilder app) =>
        app.MapGet(PathPrefix + "{key}", ShowAsync).ExcludeFromDescription();

    private static async Task<IResult> ShowAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string key
    )
    {
        var samples = await store.GetAsync(http.RequestAborted);
        var user = grains.GetUserGrain(NotificationsSample.GetUser(samples));
        if (
            !Guid.TryParse(key, out var given)
            || given != NotificationsSample.GetDeviceKey(samples)
            || await user.GetDevicesAsync() is not [var device, ..]
        )
        {
            throw new ProblemException(Problem.NotFound);
        }

        var page = await user.ListNotificationsAsync(new(IsNew: false, Before: null, MaxNotifications));
        foreach (var notification in page.Items)
        {
            // A real device's service worker sends this receipt.
            await user.MarkShownAsync(notification.Id, device.Id);
        }

        return SampleDevicePage.Create(http.GetPublicLanguage(), page.Items.Select(item => item.Content));
    }
}
