namespace Actors.Platform.Tests.Stores;

public sealed class SqliteErasureTests : ErasureConformance<SqliteHarness>;
