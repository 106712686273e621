using Actors.Notifications.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresUserDataStoreTests : UserDataStoreConformance<PostgresHarness>;
