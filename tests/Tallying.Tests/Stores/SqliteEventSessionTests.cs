namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteEventSessionTests : EventSessionConformance<SqliteHarness>;
