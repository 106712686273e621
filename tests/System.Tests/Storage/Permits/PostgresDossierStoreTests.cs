using Actors.Silo.Tests.Storage.Permits;

namespace Actors.SystemTests.Storage;

public sealed class PostgresDossierStoreTests : DossierStoreConformance<PostgresHarness>;
