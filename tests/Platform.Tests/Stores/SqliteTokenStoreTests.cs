namespace Actors.Platform.Tests.Stores;

public sealed class SqliteTokenStoreTests : TokenStoreConformance<SqliteHarness>;
