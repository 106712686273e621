namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteDossierStoreTests : DossierStoreConformance<SqliteHarness>;
