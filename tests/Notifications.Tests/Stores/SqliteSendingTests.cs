namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteSendingTests : SendingConformance<SqliteHarness>;
