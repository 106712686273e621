using Actors.Permits.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresFigureStoreTests : FigureStoreConformance<PostgresHarness>;
