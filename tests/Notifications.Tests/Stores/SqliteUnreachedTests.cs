namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteUnreachedTests : UnreachedConformance<SqliteHarness>;
