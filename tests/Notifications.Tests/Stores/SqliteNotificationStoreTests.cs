namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteNotificationStoreTests : NotificationStoreConformance<SqliteHarness>;
