namespace Actors.Platform.Tests.Stores;

public sealed class SqliteOrganisationStoreTests : OrganisationStoreConformance<SqliteHarness>;
