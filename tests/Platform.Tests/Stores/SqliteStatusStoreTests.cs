namespace Actors.Platform.Tests.Stores;

public sealed class SqliteStatusStoreTests : StatusStoreConformance<SqliteHarness>;
