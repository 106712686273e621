namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteCampaignErasureStoreTests : CampaignErasureStoreConformance<SqliteHarness>;
