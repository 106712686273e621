namespace Actors.Permits.Tests.Stores;

public sealed class SqlitePermitReminderTests : PermitReminderConformance<SqliteHarness>;
