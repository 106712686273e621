namespace Actors.Silo.Tests.Storage;

public sealed class SqlitePrinterStoreTests : PrinterStoreConformance<SqliteHarness>;
