namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteOutboxTests : OutboxConformance<SqliteHarness>;
