namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteGroupStoreTests : GroupStoreConformance<SqliteHarness>;
