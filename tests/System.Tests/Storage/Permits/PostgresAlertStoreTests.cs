using Actors.Silo.Tests.Storage.Permits;

namespace Actors.SystemTests.Storage;

// Runs a conformance suite from Silo.Tests on PostgreSQL. ConformanceCoverageTests checks that every suite has such a
// subclass.

public sealed class PostgresAlertStoreTests : AlertStoreConformance<PostgresHarness>;
