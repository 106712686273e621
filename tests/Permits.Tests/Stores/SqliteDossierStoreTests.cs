namespace Actors.Permits.Tests.Stores;

public sealed class SqliteDossierStoreTests : DossierStoreConformance<SqliteHarness>;
