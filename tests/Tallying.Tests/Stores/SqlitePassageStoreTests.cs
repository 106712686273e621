namespace Actors.Tallying.Tests.Stores;

public sealed class SqlitePassageStoreTests : PassageStoreConformance<SqliteHarness>;
