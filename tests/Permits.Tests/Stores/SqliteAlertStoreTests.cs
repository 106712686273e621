namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteAlertStoreTests : AlertStoreConformance<SqliteHarness>;
