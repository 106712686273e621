namespace Actors.Platform.Tests.Stores;

public sealed class SqliteRetentionTests : RetentionConformance<SqliteHarness>;
