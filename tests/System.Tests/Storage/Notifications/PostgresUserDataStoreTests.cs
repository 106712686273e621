using Actors.Silo.Tests.Storage.Notifications;

namespace Actors.SystemTests.Storage;

public sealed class PostgresUserDataStoreTests : UserDataStoreConformance<PostgresHarness>;
