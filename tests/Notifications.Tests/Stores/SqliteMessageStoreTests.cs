namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteMessageStoreTests : MessageStoreConformance<SqliteHarness>;
