namespace Actors.Silo.Tests.Storage.Notifications;

public sealed class SqliteDeliveryStoreTests : DeliveryStoreConformance<SqliteHarness>;
