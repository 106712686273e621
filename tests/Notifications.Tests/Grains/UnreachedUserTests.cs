using Actors.Webhooks;

namespace Actors.Notifications.Tests.Grains;

public sealed class UnreachedUserTests
{
    private static readonly TimeSpan s_step = TimeSpan.FromMilliseconds(500);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Messages_WithOneTopicInQuietHours_SendOnlyTheNewer_AndReportOnlyTheUserWithoutADevice()
    {
        await using var world = await NotificationWorld.StartAsync();
        var services = world.Cluster.Services;
        await services
            .GetRequiredService<WebhookStore>()
            .AddAsync(new("portal", "Portal", "", "message.failed message.unreached", "", "", ""), Cancellation);
        await world.SubscribeNewDeviceAsync("ada");
        // It is 9:00 in Paris.
        await world.GetUserGrain("ada").SetPreferencesAsync(new([], new(8 * 60, 20 * 60, "Europe/Paris")));
        var older = await world.SendAsync("ada", "Closed", content => content with { Topic = "pool" });
        await world.AdvanceUntilAsync(async () => await world.GetDeliveriesAsync(older) is [_], s_step);
        var newer = await world.SendAsync("ada", "Open", content => content with { Topic = "pool" });
        await world.AdvanceUntilAsync(async () => await world.GetDeliveriesAsync(newer) is [_], s_step);
        await world.SendAsync($"{ReservedUserIds.Prefix}1", "PIN");

        world.Cluster.Clock.Advance(TimeSpan.FromHours(11));
        await world.AdvanceUntilAsync(
            async () =>
                await world.GetDeliveriesAsync(older) is [{ State: DeliveryState.Expired, Reason: "replaced" }]
                && await world.GetDeliveriesAsync(newer) is [{ State: DeliveryState.Sent }],
            s_step
        );
        var unreached = await world.SendAsync("lin", "Ready");
        await world.AdvanceUntilAsync(async () => await ReadEventsAsync() is [_, ..], s_step);

        Assert.Equal("Open", Assert.Single(world.Sender.AcceptedTitles));
        Assert.Equal(
            $$"""{"message":"{{unreached}}","items":[{"user":"lin","reason":"noDevice"}]}""",
            JsonNode.Parse(Assert.Single(await ReadEventsAsync()).Body)!["data"]!.ToJsonString()
        );

        ValueTask<ImmutableArray<WebhookDelivery>> ReadEventsAsync() =>
            services.GetRequiredService<WebhookQueue>().ReadWaitingAsync("portal", 9, Cancellation);
    }
}
