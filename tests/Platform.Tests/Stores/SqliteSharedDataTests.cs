namespace Actors.Silo.Tests.Storage;

public sealed class SqliteSharedDataTests : SharedDataConformance<SqliteHarness>;
