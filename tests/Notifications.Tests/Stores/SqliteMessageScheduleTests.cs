namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteMessageScheduleTests : MessageScheduleConformance<SqliteHarness>;
