namespace Actors.Platform.Tests.Stores;

public sealed class SqliteStaffAccountTests : StaffAccountConformance<SqliteHarness>;
