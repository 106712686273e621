namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqlitePermitStoreTests : PermitStoreConformance<SqliteHarness>;
