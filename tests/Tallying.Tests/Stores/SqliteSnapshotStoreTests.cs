namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteSnapshotStoreTests : SnapshotStoreConformance<SqliteHarness>;
