namespace Actors.Permits.Tests.Stores;

public sealed class SqliteDossierSearchTests : DossierSearchConformance<SqliteHarness>;
