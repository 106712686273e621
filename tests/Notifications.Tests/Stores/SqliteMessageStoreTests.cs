namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqliteMessageStoreTests : MessageStoreConformance<SqliteHarness>;
