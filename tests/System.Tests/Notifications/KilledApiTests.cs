namespace Actors.SystemTests.Notifications;

/// <summary>
/// Tests that accepted notifications are still delivered after the API process is killed with kill -9.
/// </summary>
public sealed class KilledApiTests
{
    /// <summary>
    /// The number of recipients. They fill many batches, so that the test can kill the API when only some are
    /// processed.
    /// </summary>
    private const int RecipientCount = 3_000;
    private const int RecipientsPerSubscriber = 150;

    [Fact]
    public async Task Message_WhenTheApiIsKilledTwiceWhileSending_ReachesEachRecipientOnce()
    {
        await using var api = await PushProcess.StartAsync();
        var hold = new TaskCompletionSource();
        api.PushService.OnRequest = (_, _) => hold.Task;
        var users = Enumerable.Range(0, RecipientCount).Select(_ => PushFixture.NewUserId()).ToList();
        var subscribers = users.Chunk(RecipientsPerSubscriber).Select(chunk => chunk[^1]).ToList();
        foreach (var user in subscribers)
        {
            using var page = await api.CreateUserClientAsync(user);
            await api.SubscribeDeviceAsync(page);
        }

        var id = await api.SendNotificationAsync(
            new
            {
                users,
                origin = "permits",
                summary = "Closed on Monday",
            }
        );
        await Eventually.TrueAsync(() => api.PushService.RequestCount > 0);
        await api.Process.KillAsync();
        hold.SetResult();
        await api.RestartAsync();
        await api.WaitUntilAsync(id, body => (int)body["told"]! >= RecipientCount / 3);
        await api.Process.KillAsync();
        await api.RestartAsync();

        var message = await api.WaitUntilAsync(id, body =>
            (bool)body["done"]! && (long?)body["counts"]!["sent"] == subscribers.Count
        );
        Assert.Equal((RecipientCount, RecipientCount), ((int)message["total"]!, (int)message["told"]!));
        foreach (var user in subscribers.Append(users[0]).Append(users[RecipientCount / 3]))
        {
            using var page = await api.CreateUserClientAsync(user);
            Assert.Equal(1, (int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
        }

        var pushes = new List<PushedMessage>();
        while (pushes.Count < subscribers.Count || api.PushService.HasUnreadMessages)
        {
            pushes.Add(await api.WaitForPushedMessageAsync());
        }

        // A resent push message must keep its tag, so that the browser shows it only once.
        var byDevice = pushes
            .GroupBy(push => push.Endpoint, push => (string)push.Json["tag"]!, StringComparer.Ordinal)
            .ToList();
        Assert.Equal(subscribers.Count, byDevice.Count);
        Assert.All(byDevice, tags => Assert.Single(tags.Distinct(StringComparer.Ordinal)));
    }
}
