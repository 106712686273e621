namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteNotificationStoreTests : NotificationStoreConformance<SqliteHarness>
{
    [Fact]
    public async Task Add_ManyUsersWhileDatabaseIsBusy_NeedsAtMostTwoWrites()
    {
        var tables = (SqliteTables)Storage.GetService<Tables>();
        var store = Storage.GetService<NotificationStore>();
        var additions = Sample
            .CreateUserIds(FanOut.DefaultLimit)
            .Select(user => store.AddAsync(Sample.CreateNotification(user, "n1"), [], Cancellation).AsTask());

        var waiting = await tables.RunExclusiveAsync(additions.ToList, Cancellation);

        Assert.DoesNotContain(false, await Task.WhenAll(waiting));

        // Each write raises the signal once.
        Assert.InRange(tables.Signals[DeliveryStore.SignalName].Count, 1, 2);
    }
}
