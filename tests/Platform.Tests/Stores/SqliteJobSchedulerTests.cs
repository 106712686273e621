namespace Actors.Platform.Tests.Stores;

public sealed class SqliteJobSchedulerTests : JobSchedulerConformance<SqliteHarness>;
