using Actors.Permits.Tests.Stores;

namespace Actors.SystemTests.Storage;

// Runs a conformance suite on PostgreSQL. ConformanceCoverageTests checks that every suite has such a subclass.

public sealed class PostgresAlertStoreTests : AlertStoreConformance<PostgresHarness>;
