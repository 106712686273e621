using Actors.Notifications.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresUnreachedTests : UnreachedConformance<PostgresHarness>;
