namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteRunStoreTests : RunStoreConformance<SqliteHarness>;
