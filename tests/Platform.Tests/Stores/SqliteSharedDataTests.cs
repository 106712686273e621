namespace Actors.Platform.Tests.Stores;

public sealed class SqliteSharedDataTests : SharedDataConformance<SqliteHarness>;
