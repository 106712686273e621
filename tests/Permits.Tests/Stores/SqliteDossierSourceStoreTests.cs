namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteDossierSourceStoreTests : DossierSourceStoreConformance<SqliteHarness>;
