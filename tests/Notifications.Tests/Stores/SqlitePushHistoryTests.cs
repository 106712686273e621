namespace Actors.Notifications.Tests.Stores;

public sealed class SqlitePushHistoryTests : PushHistoryConformance<SqliteHarness>;
