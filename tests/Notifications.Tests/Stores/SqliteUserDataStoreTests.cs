namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqliteUserDataStoreTests : UserDataStoreConformance<SqliteHarness>;
