namespace Actors.Silo.Tests.Storage;

public sealed class SqliteOrganisationStoreTests : OrganisationStoreConformance<SqliteHarness>;
