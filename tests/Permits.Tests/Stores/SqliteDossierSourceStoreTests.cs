namespace Actors.Permits.Tests.Stores;

public sealed class SqliteDossierSourceStoreTests : DossierSourceStoreConformance<SqliteHarness>;
