namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteReportStoreTests : ReportStoreConformance<SqliteHarness>;
