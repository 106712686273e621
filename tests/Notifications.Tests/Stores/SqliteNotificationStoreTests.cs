namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqliteNotificationStoreTests : NotificationStoreConformance<SqliteHarness>;
