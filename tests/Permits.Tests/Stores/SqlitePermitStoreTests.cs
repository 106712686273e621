namespace Actors.Permits.Tests.Stores;

public sealed class SqlitePermitStoreTests : PermitStoreConformance<SqliteHarness>;
