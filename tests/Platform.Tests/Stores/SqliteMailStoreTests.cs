namespace Actors.Silo.Tests.Storage;

public sealed class SqliteMailStoreTests : MailStoreConformance<SqliteHarness>;
