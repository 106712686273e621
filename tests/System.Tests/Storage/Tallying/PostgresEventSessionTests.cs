using Actors.Tallying.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresEventSessionTests : EventSessionConformance<PostgresHarness>;
