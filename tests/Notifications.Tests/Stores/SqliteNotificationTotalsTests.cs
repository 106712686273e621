using Microsoft.Data.Sqlite;

namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteNotificationTotalsTests : NotificationTotalsConformance<SqliteHarness>
{
    [Fact]
    public async Task Rebuild_OfStoredRows_GivesTheTotalsThatSendingWrote()
    {
        await SendWithAllOutcomesAsync("ada");
        await SendWithAllOutcomesAsync(SampleIds.Create(Guid.NewGuid()), new(SamplePushService.Origin, 0), "sample");
        await BroadcastAsync();
        var scheduled = Sample.CreateMessage("later") with { Due = Sample.Noon.AddHours(1) };
        await Storage.GetService<MessageStore>().AddAsync(scheduled, [], Cancellation);
        await AddExpiredMessageAsync();
        var written = await DescribeAsync();

        await RebuildAsync();

        Assert.StartsWith("messages 2, notifications 4", written, StringComparison.Ordinal);
        Assert.Equal(written, await DescribeAsync(Sample.Noon));
        Assert.Null(await FindCompleteFromAsync(NotificationsGrainModule.Product.Name));
    }

    [Fact]
    public async Task Rebuild_AfterDeliveriesWereDeleted_SaysFromWhenTheTotalsAreComplete()
    {
        await SendWithAllOutcomesAsync("ada");
        await Storage.GetService<DeliveryQueueStore>().DeleteOldAsync(Sample.Noon.AddDays(9), limit: 10, Cancellation);

        await RebuildAsync();

        Assert.Equal("messages 1, notifications 1", await DescribeAsync(Sample.Noon));
        Assert.Equal(new DateOnly(2026, 3, 2), await FindCompleteFromAsync(NotificationsGrainModule.Product.Name));
    }

    private async Task AddExpiredMessageAsync()
    {
        var messages = Storage.GetService<MessageStore>();
        await messages.AddAsync(Sample.CreateMessage("expired") with { ValidTo = Sample.Noon }, [], Cancellation);
        await messages.SaveProgressAsync("expired", new(0, Last: null, IsDone: true, IsExpired: true), Cancellation);
    }

    private async Task RebuildAsync()
    {
        await using var connection = new SqliteConnection(Storage.GetService<SqliteDatabase>().TablesConnectionString);
        await connection.OpenAsync(Cancellation);
        var tables = new RebuildTables(connection);
        await tables.ExecuteAsync("DELETE FROM total", new { });
        await NotificationTotalsRebuild.Rebuild.RunAsync(tables);
    }
}
