namespace Actors.Silo.Tests.Storage;

public sealed class SqlitePrintFactsTests : PrintFactsConformance<SqliteHarness>;
