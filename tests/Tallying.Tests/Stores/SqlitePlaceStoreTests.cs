namespace Actors.Tallying.Tests.Stores;

public sealed class SqlitePlaceStoreTests : PlaceStoreConformance<SqliteHarness>;
