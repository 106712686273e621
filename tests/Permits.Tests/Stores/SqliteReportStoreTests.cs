namespace Actors.Permits.Tests.Stores;

public sealed class SqliteReportStoreTests : ReportStoreConformance<SqliteHarness>;
