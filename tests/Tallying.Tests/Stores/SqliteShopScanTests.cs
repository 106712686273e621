namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteShopScanTests : ShopScanConformance<SqliteHarness>;
