namespace Actors.Permits.Tests.Stores;

public sealed class SqliteAlertStoreTests : AlertStoreConformance<SqliteHarness>;
