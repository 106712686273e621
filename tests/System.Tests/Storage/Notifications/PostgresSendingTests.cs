using Actors.Notifications.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresSendingTests : SendingConformance<PostgresHarness>;
