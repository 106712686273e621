namespace Actors.Meetings.Tests.Stores;

public sealed class SqliteMeetingStoresTests : MeetingStoresConformance<SqliteHarness>;
