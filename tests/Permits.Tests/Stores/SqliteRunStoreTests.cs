namespace Actors.Permits.Tests.Stores;

public sealed class SqliteRunStoreTests : RunStoreConformance<SqliteHarness>;
