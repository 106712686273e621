namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteAttendeeErasureTests : AttendeeErasureConformance<SqliteHarness>;
