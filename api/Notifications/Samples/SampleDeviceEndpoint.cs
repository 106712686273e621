using Actors.Api.Samples;
using static System.Net.WebUtility;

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

        var language = http.GetLanguage("notifications");
        var hint = HtmlEncode(language.L("This page stands in for a phone. Reload it to see new notifications."));
        var items = string.Concat(page.Items.Select(item => Format(item.Content)));
        return SmallPage.Create(http, language, language.L("Sample device"), $"<p>{hint}</p><ul>{items}</ul>");
    }

    private static string Format(NotificationContent content) =>
        $"<li><strong>{HtmlEncode(content.Summary)}</strong>\n{HtmlEncode(content.Body)}</li>";
}
