namespace Actors.Notifications.Tests.Stores;

public sealed class SqliteDeliveryStoreTests : DeliveryStoreConformance<SqliteHarness>;
