namespace Actors.Permits.Tests.Stores;

public sealed class SqliteDossierRemovalTests : DossierRemovalConformance<SqliteHarness>;
