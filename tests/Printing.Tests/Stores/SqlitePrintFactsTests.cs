namespace Actors.Printing.Tests.Stores;

public sealed class SqlitePrintFactsTests : PrintFactsConformance<SqliteHarness>;
