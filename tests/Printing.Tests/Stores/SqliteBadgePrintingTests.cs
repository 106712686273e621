namespace Actors.Printing.Tests.Stores;

public sealed class SqliteBadgePrintingTests : BadgePrintingConformance<SqliteHarness>;
