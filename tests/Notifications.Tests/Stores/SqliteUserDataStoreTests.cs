namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteUserDataStoreTests : UserDataStoreConformance<SqliteHarness>;
