using Actors.Tallying.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresOutboxTests : OutboxConformance<PostgresHarness>;
