using Actors.Silo.Tests.Privacy;

namespace Actors.SystemTests.Storage;

public sealed class PostgresRetentionTests : RetentionConformance<PostgresHarness>;
