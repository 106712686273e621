namespace Actors.Silo.Tests.Storage;

public sealed class SqliteJobSchedulerTests : JobSchedulerConformance<SqliteHarness>;
