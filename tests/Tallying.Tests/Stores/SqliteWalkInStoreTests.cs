namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteWalkInStoreTests : WalkInStoreConformance<SqliteHarness>;
