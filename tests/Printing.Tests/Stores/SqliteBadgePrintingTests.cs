namespace Actors.Silo.Tests.Storage;

public sealed class SqliteBadgePrintingTests : BadgePrintingConformance<SqliteHarness>;
