namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteAttendanceTests : AttendanceConformance<SqliteHarness>;
