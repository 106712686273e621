namespace Actors.Silo.Tests.Storage;

public sealed class SqliteTokenStoreTests : TokenStoreConformance<SqliteHarness>;
