using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresHistoryTests : HistoryConformance<PostgresHarness>;
