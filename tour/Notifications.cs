using System.Net;
using Microsoft.AspNetCore.SignalR.Client;
using static Actors.Tour.TourClient;

namespace Actors.Tour;

/// <summary>A portal notifies a user, on her open page and on her device.</summary>
internal static class Notifications
{
    public static async Task ShowAsync(TourClient tour)
    {
        Chapter("Notifications", "Simulated: the browser and its push service. Each user is a grain.");
        var user = $"ada-{tour.RunId}";
        var id = $"permit-{tour.RunId}-ready";

        tour.Step("The portal gets a token for Ada. Her browser subscribes to web push, and connects with SignalR.");
        var token = (string)(await tour.AsAdminAsync($"POST /api/users/{user}/tokens"))["token"]!;
        await using var browser = await SimulatedBrowser.StartAsync(tour.Cancellation);
        var isSubscribed = await TrySubscribeAsync(tour, browser, token);
        var arrived = new TaskCompletionSource<JsonNode>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(tour.Address, "/hubs/notifications"), options =>
                options.AccessTokenProvider = () => Task.FromResult<string?>(token)
            )
            .Build();
        hub.On<JsonNode>("Notification", message => arrived.TrySetResult(message));
        var subscribed = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        hub.On<int>("Unread", count => subscribed.TrySetResult(count));
        await hub.StartAsync(tour.Cancellation);
        Check("unread", await tour.WaitAsync("The unread count", subscribed.Task), 0);

        tour.Step("The portal sends a notification.");
        var request = new
        {
            id,
            user,
            origin = "permits",
            summary = "Your permit is ready",
        };
        await tour.AsAdminAsync("POST /api/notifications", request);
        var notification = await tour.WaitAsync("The notification", arrived.Task);
        Show("SignalR Notification", notification);
        Check("on her page", notification["summary"], request.summary);
        if (isSubscribed)
        {
            var push = await tour.WaitAsync("The web push", browser.FirstPush);
            Show("web push, decrypted", push);
            Check("on her device", push["summary"], request.summary);
            var status = await tour.PollAsync($"/api/notifications/{id}", answer =>
                (int?)answer["counts"]!["sent"] == 1
            );
            Check("accepted by the push service", status["counts"]!["sent"], 1);
        }

        tour.Step("Ada acknowledges it.");
        await tour.CallAsync($"POST /push/notifications/{notification["id"]}/ack", token: token);
        Check("unread", (await tour.CallAsync("GET /push/notifications", token: token))["unread"], 0);
    }

    private static async Task<bool> TrySubscribeAsync(TourClient tour, SimulatedBrowser browser, string token)
    {
        try
        {
            await tour.CallAsync("POST /push/subscriptions", browser.Subscription, token);
            return true;
        }
        catch (HttpRequestException refusal) when (refusal.StatusCode is HttpStatusCode.BadRequest && !tour.IsOwn)
        {
            tour.Skip("web push", "It needs Actors on this machine, with the setting Push:AllowPrivateEndpoints.");
            return false;
        }
    }
}
