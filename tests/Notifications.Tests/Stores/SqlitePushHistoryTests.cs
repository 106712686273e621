namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqlitePushHistoryTests : PushHistoryConformance<SqliteHarness>;
