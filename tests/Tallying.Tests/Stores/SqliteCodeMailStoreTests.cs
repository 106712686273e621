namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteCodeMailStoreTests : CodeMailStoreConformance<SqliteHarness>;
