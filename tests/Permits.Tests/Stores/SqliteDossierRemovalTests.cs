namespace Actors.Silo.Tests.Storage.Permits;

public sealed class SqliteDossierRemovalTests : DossierRemovalConformance<SqliteHarness>;
