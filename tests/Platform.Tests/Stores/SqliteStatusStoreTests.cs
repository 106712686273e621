namespace Actors.Silo.Tests.Storage;

public sealed class SqliteStatusStoreTests : StatusStoreConformance<SqliteHarness>;
