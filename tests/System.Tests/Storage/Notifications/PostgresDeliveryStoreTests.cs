using Actors.Silo.Tests.Storage.Notifications;

namespace Actors.SystemTests.Storage;

public sealed class PostgresDeliveryStoreTests : DeliveryStoreConformance<PostgresHarness>;
