using Actors.Silo.Tests.Storage.Notifications;

namespace Actors.SystemTests.Storage;

public sealed class PostgresNotificationStoreTests : NotificationStoreConformance<PostgresHarness>;
