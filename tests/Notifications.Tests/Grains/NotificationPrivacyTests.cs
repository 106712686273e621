using Actors.Notifications.Tests.Stores;
using Actors.Privacy;

namespace Actors.Notifications.Tests.Grains;

/// <summary>Tests the search, export, erasure and retention of notification users.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class NotificationPrivacyTests(SharedCluster cluster)
{
    private const string Kind = "notification-user";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Message_ToSeveralRecipients_IsFoundByANameInItsTextAndErased()
    {
        await using var world = cluster.CreateWorld();
        var handler = world.Cluster.Services.GetServices<IPersonalDataHandler>().OfType<BulkMessageHandler>().Single();
        var content = NotificationContentCodec.Decode(
            """{"origin":"club","summary":"Capsized","body":"Maisie Cole is safe."}"""u8.ToArray()
        );
        var grains = world.Cluster.Grains;
        await grains.GetMessageGrain("a").SendAsync(new([1], content, User: null, [], Group: null, Audience: "topic"));
        await grains.GetMessageGrain("b").SendAsync(new([1], content, User: null, [], Group: "parents"));
        await grains.GetMessageGrain("c").SendAsync(new([1], content, User: null, ["ada", "lin"], Group: null));
        var schedule = world.Cluster.Services.GetRequiredService<MessageSchedule>();
        var repeated = new SendMessage([1], content, User: null, [], Group: "parents");
        TimeWindow[] dates =
        [
            .. Enumerable
                .Range(1, 60)
                .Select(day => new TimeWindow(world.Now.AddDays(day), world.Now.AddDays(day + 1))),
        ];
        await schedule.AddDatesAsync("series", "named", repeated, SamplePlan.For(dates[1..]), Cancellation);
        await schedule.AddDatesAsync(
            "series",
            "other",
            repeated with
            {
                Content = content with { Body = "" },
            },
            SamplePlan.For(dates[..1]),
            Cancellation
        );

        var found = await handler.FindAsync(new("Maisie Cole"), Cancellation);

        Assert.Equal(4, found.Count);
        foreach (var record in found)
        {
            Assert.NotNull(await handler.ExportAsync(record.Id, Cancellation));
            await world.AdvanceUntilAsync(() => handler.EraseAsync(record.Id, Cancellation), TimeSpan.FromSeconds(1));
        }

        Assert.Empty(await handler.FindAsync(new("Maisie Cole"), Cancellation));
        Assert.Single(await handler.FindAsync(new("Capsized"), Cancellation));

        // After its only date is reworded, the series still holds the name for an extension.
        await schedule.AddDatesAsync("short", "short", repeated, SamplePlan.For(dates[^1..]), Cancellation);
        var history = world.Cluster.Services.GetRequiredService<PushHistory>();
        var date = (await history.ListSeriesAsync("short", new(), Cancellation)).Items[0];
        var before = MessageVersion.From(date);
        var edit = new MessageEdit(before, before with { Text = before.Text with { Body = "" } }, TimeZoneInfo.Utc);
        await schedule.EditAsync(date.Reference, edit, includesFollowing: false, Cancellation);

        var usual = Assert.Single(await handler.FindAsync(new("Maisie Cole"), Cancellation));
        Assert.NotNull(await handler.ExportAsync(usual.Id, Cancellation));
        Assert.True(await handler.EraseAsync(usual.Id, Cancellation));
        Assert.Empty(await handler.FindAsync(new("Maisie Cole"), Cancellation));
    }

    [Fact]
    public async Task Push_WhileARestoreRepeatsItsErasures_IsSentOnlyAfterwards()
    {
        await using var world = await NotificationWorld.StartAsync();
        var gate = world.Cluster.Services.GetRequiredService<RestoreGate>();
        var step = TimeSpan.FromSeconds(1);
        await world.SubscribeNewDeviceAsync("ada");
        gate.Close(services: []);

        var message = await world.SendAsync("ada", "Hello");
        await world.AdvanceUntilAsync(async () => !(await world.GetDeliveriesAsync(message)).IsEmpty, step);
        var later = world.Now.AddMinutes(3);
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Now >= later), step);

        Assert.Empty(world.Sender.Attempts);
        gate.Open();
        await world.AdvanceUntilAcceptedAsync(step, "Hello");
    }

    [Fact]
    public async Task User_ErasedOrInactive_LosesTheirData_AndOthersKeepTheirs()
    {
        await using var world = await NotificationWorld.StartAsync();
        var services = world.Cluster.Services;
        var handler = services.GetServices<IPersonalDataHandler>().Single(candidate => candidate.Kind == Kind);
        var erasures = services.GetRequiredService<ErasureStore>();

        var device = await world.SubscribeNewDeviceAsync("ada");
        await world.SubscribeNewDeviceAsync("lin");
        await world.Cluster.Grains.GetGroupGrain("readers").AddMembersAsync(["ada", "lin"]);
        var sent = await world.SendAsync("ada", "Hello", content => content with { Body = "Dear Mrs Lovelace" });
        var scheduled = await world.SendAsync("ada", "Later", content =>
            content with
            {
                ValidFrom = world.Now.AddDays(9),
            }
        );
        await world.AdvanceUntilAcceptedAsync(TimeSpan.FromSeconds(1), "Hello");
        await world.AdvanceUntilAsync(
            async () => await world.Cluster.Grains.GetMessageGrain(sent).GetAsync() is { IsDone: true },
            TimeSpan.Zero
        );

        // A delivery keeps a user and their memberships, even if the device reports nothing.
        await world.AdvanceUntilAsync(
            async () => await world.GetUserGrain("ada").GetDevicesAsync() is [{ LastSuccess: not null }],
            TimeSpan.FromSeconds(1)
        );
        var cutoff = world.Now.AddDays(-1);
        await services
            .GetRequiredService<Tables>()
            .WriteAsync(
                """
                UPDATE push_user SET active_at = 1 WHERE user_id = 'ada';
                UPDATE push_group_member SET added = 1 WHERE user_id = 'ada'
                """,
                parameters: null,
                Cancellation
            );
        Assert.Equal(0, await services.GetRequiredService<GroupStore>().DeleteUnusedAsync(cutoff, 10, Cancellation));
        await world.Cluster.Grains.GetUserGrain("ada").ExpireAsync(cutoff);
        Assert.True(await world.GetUserGrain("ada").HasDeviceAsync(device));

        // Reading the list counts as activity, also for a user who has no device.
        var firstPage = new ListNotifications(IsNew: false, Before: null, Limit: 10);
        await world.SendAsync("eve", "Hi");
        await world.AdvanceUntilAsync(
            async () => await world.GetUserGrain("eve").ListNotificationsAsync(firstPage) is { Items: [_] },
            TimeSpan.FromSeconds(1)
        );
        Assert.NotNull(await services.GetRequiredService<PushUserStore>().FindLastActivityAsync("eve", Cancellation));

        Assert.Equal("ada", Assert.Single(await handler.FindAsync(new("Ada"), Cancellation)).Id);
        Assert.Equal("ada", Assert.Single(await handler.FindAsync(new("lovelace"), Cancellation)).Id);
        Assert.Contains("ada", await handler.ListIdsAsync(Cancellation).ToListAsync(Cancellation));
        var export = await handler.ExportAsync("ada", Cancellation);
        Assert.NotNull(export);
        Assert.All(export, section => Assert.Single(section.Items));

        await erasures.RequestAsync(Kind, "ada", Cancellation);
        await world.AdvanceUntilAsync(
            async () => await erasures.FindAsync(Kind, "ada", Cancellation) is { CompletedAt: not null },
            TimeSpan.FromSeconds(2)
        );

        Assert.Null(await handler.ExportAsync("ada", Cancellation));
        Assert.False(await world.GetUserGrain("ada").HasDeviceAsync(device));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.GetUserGrain("ada"), UserState.Name));
        Assert.Null(await world.Cluster.Grains.GetMessageGrain(sent).GetAsync());
        Assert.Null(await world.Cluster.Grains.GetMessageGrain(scheduled).GetAsync());
        Assert.Single(await world.GetUserGrain("lin").GetDevicesAsync());

        // An erased user can start again.
        await world.SubscribeNewDeviceAsync("ada");

        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(3 * 365));
        await world.Cluster.StartAgainAsync();
        var data = world.Cluster.Services.GetRequiredService<UserDataStore>();
        await world.AdvanceUntilAsync(
            async () => !await data.ListUsersAsync(Cancellation).AnyAsync(Cancellation),
            TimeSpan.FromSeconds(10)
        );

        Assert.False(await world.Cluster.HasStoredStateAsync(world.GetUserGrain("ada"), UserState.Name));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.GetUserGrain("lin"), UserState.Name));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.GetUserGrain("old"), UserState.Name));
    }
}
