namespace Actors.Silo.Tests.Storage;

public sealed class SqliteMeetingStoresTests : MeetingStoresConformance<SqliteHarness>;
