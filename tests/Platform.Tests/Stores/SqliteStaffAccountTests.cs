namespace Actors.Silo.Tests.Storage;

public sealed class SqliteStaffAccountTests : StaffAccountConformance<SqliteHarness>;
