namespace Actors.Printing.Tests.Stores;

public sealed class SqlitePrinterStoreTests : PrinterStoreConformance<SqliteHarness>;
