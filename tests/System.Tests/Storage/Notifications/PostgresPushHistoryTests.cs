using Actors.Silo.Tests.Storage.Notifications;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPushHistoryTests : PushHistoryConformance<PostgresHarness>;
