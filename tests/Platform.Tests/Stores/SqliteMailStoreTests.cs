namespace Actors.Platform.Tests.Stores;

public sealed class SqliteMailStoreTests : MailStoreConformance<SqliteHarness>;
