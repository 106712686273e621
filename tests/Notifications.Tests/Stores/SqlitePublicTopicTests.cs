namespace Actors.Notifications.Tests.Stores;

public sealed class SqlitePublicTopicTests : PublicTopicConformance<SqliteHarness>;
