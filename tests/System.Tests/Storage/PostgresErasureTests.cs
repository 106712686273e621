using Actors.Silo.Tests.Privacy;

namespace Actors.SystemTests.Storage;

public sealed class PostgresErasureTests : ErasureConformance<PostgresHarness>;
