using Actors.Silo.Tests.Storage.Permits;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPermitStoreTests : PermitStoreConformance<PostgresHarness>;
