namespace Actors.Printing.Tests.Stores;

public sealed class SqliteMailCodeStoreTests : MailCodeStoreConformance<SqliteHarness>;
