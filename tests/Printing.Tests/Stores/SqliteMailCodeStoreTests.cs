namespace Actors.Silo.Tests.Storage;

public sealed class SqliteMailCodeStoreTests : MailCodeStoreConformance<SqliteHarness>;
