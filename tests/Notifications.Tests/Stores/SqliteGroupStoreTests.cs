namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqliteGroupStoreTests : GroupStoreConformance<SqliteHarness>;
