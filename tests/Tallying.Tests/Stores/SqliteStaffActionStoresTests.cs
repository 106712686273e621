namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteStaffActionStoresTests : StaffActionStoresConformance<SqliteHarness>;
