using Actors.Silo.Tests.Storage.Permits;

namespace Actors.SystemTests.Storage;

// The conformance suites of Silo.Tests on PostgreSQL. ConformanceCoverageTests fails if one is missing.

public sealed class PostgresAlertStoreTests : AlertStoreConformance<PostgresHarness>;
